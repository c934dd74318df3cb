package readis.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;

/// Refuses the commands that make no sense in a cluster, which has only database 0, spreads its keys over nodes and assigns
/// roles itself. This keeps cluster checks out of the commands.
final class SingleDatabase {

    private static final int OPTIONS = 2;

    private SingleDatabase() {
    }

    /// Why `request` is refused, if it is.
    static Optional<Reply.Error> refusal(Command command, Request request) {
        return switch (command.fullName()) {
            case "select" -> choosesAnother(request.word(1)) ? error("SELECT is not allowed in cluster mode")
                    : Optional.empty();
            case "move" -> error("MOVE is not allowed in cluster mode");
            case "swapdb" -> error("SWAPDB is not allowed in cluster mode");
            case "replicaof", "slaveof" -> error("REPLICAOF not allowed in cluster mode.");
            case "failover" -> error("FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.");
            case "sort", "sort_ro" -> sorting(request);
            default -> Optional.empty();
        };
    }

    private static Optional<Reply.Error> error(String text) {
        return Optional.of(Reply.error("ERR " + text));
    }

    private static boolean choosesAnother(Bytes word) {
        OptionalLong number = Integers.parse(word);
        return number.isPresent() && number.getAsLong() != 0;
    }

    /// A pattern can name keys in any slot.
    private static Optional<Reply.Error> sorting(Request request) {
        int position = OPTIONS;
        while (position + 1 < request.size()) {
            String option = request.word(position).toLowerCase().toLatin1();
            if (option.equals("get") || option.equals("by") && request.word(position + 1).toLatin1().contains("*")) {
                return error(option.toUpperCase(Locale.ROOT) + " option of SORT denied in Cluster mode.");
            }
            position += option.equals("by") || option.equals("store") ? 2 : 1;
        }
        return Optional.empty();
    }
}
