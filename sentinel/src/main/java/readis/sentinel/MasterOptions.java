package readis.sentinel;

import java.util.Locale;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;
import readis.sentinel.SentinelAction.Level;

/// SENTINEL SET: changes the options of one master (Redis: `sentinelSetCommand`).
final class MasterOptions {

    private static final String REDACTED = "******";

    private final SentinelNode node;
    private final SentinelState state;

    MasterOptions(SentinelNode node) {
        this.node = node;
        state = node.state();
    }

    Command row() {
        return SentinelCommands.subcommand("set", "2.8.4", "Changes the configuration of a monitored Redis master.", "O(1)",
                "master-name <data=option value>...").arity(-5).runs(this::set);
    }

    /// Not atomic, as in Redis: the options before an invalid one stay changed.
    private Reply set(Session session, Request request) {
        MonitoredMaster master = SentinelCommands.master(state, request);
        int next = 3;
        try {
            while (next < request.size()) {
                next += change(master, request, next);
            }
        } catch (CommandException refused) {
            if (next > 3) {
                state.durable.save();
            }
            throw refused;
        }
        return SentinelCommands.saved(state);
    }

    /// Applies the option at `index` and returns the number of words consumed.
    private int change(MonitoredMaster master, Request request, int index) {
        String option = request.word(index).toString();
        String name = option.toLowerCase(Locale.ROOT);
        int words = name.equals("rename-command") ? 3 : 2;
        if (index + words > request.size()) {
            throw unknown(option);
        }
        Bytes value = request.word(index + 1);
        String text = SurrogateEscape.decode(value);
        switch (name) {
            case "down-after-milliseconds" -> master.downAfter = number(value, 1, option);
            case "failover-timeout" -> master.failover.timeout = number(value, 1, option);
            case "parallel-syncs" -> master.parallelSyncs = (int) Math.min(Integer.MAX_VALUE, number(value, 1, option));
            case "quorum" -> master.quorum = (int) Math.min(Integer.MAX_VALUE, number(value, 1, option));
            case "master-reboot-down-after-period" -> master.rebootDownAfter = number(value, 0, option);
            case "notification-script" -> master.notificationScript = script(text, "Notification script seems ");
            case "client-reconfig-script" ->
                    master.reconfigurationScript = script(text, "Client reconfiguration script seems ");
            case "auth-pass" -> reauthenticate(master, () -> master.password = text);
            case "auth-user" -> reauthenticate(master, () -> master.user = text);
            case "rename-command" -> rename(master, text, request.word(index + 2).toString(), option);
            default -> throw unknown(option);
        }
        String logged = name.equals("auth-pass") ? REDACTED : text;
        state.event(Level.WARNING, "+set", master,
                " " + option + " " + logged + (words == 3 ? " " + request.word(index + 2) : ""));
        return words;
    }

    private static CommandException unknown(String option) {
        return SentinelCommands.error("ERR Unknown option or number of arguments for SENTINEL SET '" + option + "'");
    }

    private static CommandException invalid(String value, String option) {
        return SentinelCommands.error("ERR Invalid argument '" + value + "' for SENTINEL SET '" + option + "'");
    }

    private static long number(Bytes word, long min, String option) {
        return Integers.parse(word).stream().filter(number -> number >= min).findFirst()
                .orElseThrow(() -> invalid(word.toString(), option));
    }

    private String script(String file, String error) {
        if (state.settings.deniesScripts) {
            throw SentinelCommands.error("ERR Reconfiguration of scripts path is denied for security reasons. Check the "
                    + "deny-scripts-reconfig configuration directive in your Sentinel configuration");
        }
        if (!file.isEmpty() && !state.environment.isExecutable(file)) {
            throw SentinelCommands.error("ERR " + error + "non existing or non executable");
        }
        return file;
    }

    private void reauthenticate(MonitoredMaster master, Runnable change) {
        change.run();
        node.connector().disconnect(master.link);
        master.replicas().forEach(replica -> node.connector().disconnect(replica.link));
    }

    private static void rename(MonitoredMaster master, String command, String other, String option) {
        if (command.isEmpty() || other.isEmpty()) {
            throw invalid(command.isEmpty() ? command : other, option);
        }
        master.renamedCommands.remove(command);
        if (!command.equalsIgnoreCase(other)) {
            master.renamedCommands.put(command, other);
        }
    }
}
