package readis.simulation;

import java.util.List;
import readis.server.config.ConfigurationException;

/// A server does not start with the script's `config` lines.
final class RejectedSetting extends IllegalArgumentException {

    RejectedSetting(ConfigurationException cause) {
        super(cause.getMessage(), cause);
    }

    /// The message with the script's line numbers. The server reports each error as a place, `>>> 'setting'` and a reason.
    String in(String script) {
        List<String> lines = script.lines().map(String::strip).toList();
        String message = getMessage().replaceAll("(?m)^.*\\R(?=>>> )", "");
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches("config\\s.*")) {
                message = number(message, i + 1, lines.get(i));
            }
        }
        return message;
    }

    private static String number(String message, int number, String line) {
        String setting = ScriptParser.withoutComment(line).substring("config".length()).strip();
        return message.replace(">>> '" + setting + "'" + System.lineSeparator(), "line " + number + ": " + setting + ": ");
    }
}
