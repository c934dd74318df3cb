package readis.server.config;

import java.util.List;
import java.util.stream.Collectors;

/// Settings with which the server must not start. The message says where each stands, what is wrong, and what to do.
public final class ConfigurationException extends RuntimeException {

    ConfigurationException(ConfigurationLine line, String reason) {
        super("%s%n>>> '%s'%n%s".formatted(line.place(), line.text(), reason));
    }

    ConfigurationException(String place, String reason) {
        super("%s%n%s".formatted(place, reason));
    }

    public ConfigurationException(String message) {
        super(message);
    }

    /// All that is wrong, in one message.
    ConfigurationException(List<ConfigurationException> refusals) {
        super(refusals.stream().map(Throwable::getMessage).collect(Collectors.joining("%n%n".formatted())));
    }
}
