package readis.security;

import java.util.Locale;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;

/// Why a request may not run.
///
/// @param position the index of the denied argument; 0 is the command itself
/// @param rule the module rule that forbids the command, or empty
record Denial(Reason reason, int position, String rule) {

    Denial(Reason reason, int position) {
        this(reason, position, "");
    }

    /// What was denied. Among several denials, the reason that is declared last is reported.
    enum Reason {
        COMMAND("no permission to execute the command or subcommand"),
        KEY("no permission to touch the specified keys"),
        AUTH("no permission"),
        CHANNEL("no permission to access one of the channels used as arguments");

        private final String inTransaction;

        Reason(String inTransaction) {
            this.inTransaction = inTransaction;
        }

        /// The reason as EXEC gives it.
        String inTransaction() {
            return inTransaction;
        }

        /// The name in ACL LOG.
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Whether this denial is reported in preference to `other`.
    boolean outranks(Denial other) {
        int order = reason.compareTo(other.reason);
        return order > 0 || order == 0 && position > other.position;
    }

    /// What ACL LOG names: the command, the key or the channel.
    Bytes object(Command command, Request request) {
        return reason == Reason.COMMAND ? Bytes.of(command.fullName()) : request.word(position);
    }

    /// The error for the client. It omits the key, whose name may be confidential.
    String text(Bytes user, Command command) {
        return switch (reason) {
            case COMMAND, AUTH -> notRun(user, command);
            case KEY -> "No permissions to access a key";
            case CHANNEL -> "No permissions to access a channel";
        };
    }

    /// The error for ACL DRYRUN, which names the key or channel.
    String fullText(Bytes user, Command command, Request request) {
        return reason == Reason.COMMAND ? notRun(user, command)
                : "User " + user.toLatin1() + " has no permissions to access the '" + request.word(position).toLatin1()
                        + "' " + reason.label();
    }

    private String notRun(Bytes user, Command command) {
        return "User " + user.toLatin1() + " has no permissions to run the '" + command.fullName() + "' command"
                + (rule.isEmpty() ? "" : ": its rule '" + rule + "' forbids that");
    }
}
