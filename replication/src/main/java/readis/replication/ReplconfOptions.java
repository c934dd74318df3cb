package readis.replication;

import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;

/// Parses the REPLCONF options that a replica sends before PSYNC (Redis: `replconfCommand`).
final class ReplconfOptions {

    private static final int LONGEST_HOST = 256;

    private ReplconfOptions() {
    }

    /// Applies the options of `request` in order.
    ///
    /// @throws CommandException at the first invalid option; earlier ones stay applied
    static void take(Request request, AttachedReplica replica) {
        for (int i = 1; i < request.size(); i += 2) {
            take(request.word(i), request.word(i + 1), replica);
        }
    }

    private static void take(Bytes option, Bytes value, AttachedReplica replica) {
        switch (option.toLowerCase().toLatin1()) {
            case "listening-port" -> replica.port = Integers.parse(value).orElseThrow(
                    () -> new CommandException(Errors.NOT_AN_INTEGER));
            case "ip-address" -> replica.host = host(value);
            case "capa" -> {
                replica.supportsEof |= value.equalsIgnoreCase("eof");
                replica.hasFieldTtls |= value.equalsIgnoreCase("readis") || value.equalsIgnoreCase("rdb-channel-repl");
                replica.isReadis |= value.equalsIgnoreCase("readis");
                replica.supportsPsync2 |= value.equalsIgnoreCase("psync2");
            }
            case "version" -> {
                replica.sentVersion = true;
                replica.readsValkeyFormat = value.toLatin1().matches("(9|[1-9][0-9])\\..*");
            }
            case "rdb-only" -> replica.wantsOnlySnapshot = isOne(value);
            case "rdb-filter-only" -> replica.filter = filter(value.toLatin1());
            default -> throw refusal("Unrecognized REPLCONF option: " + Errors.shown(option));
        }
    }

    private static String host(Bytes value) {
        if (value.length() >= LONGEST_HOST) {
            throw refusal("REPLCONF ip-address provided by replica instance is too long: " + value.length() + " bytes");
        }
        return value.toString();
    }

    private static boolean isOne(Bytes value) {
        OptionalLong number = Integers.parse(value);
        if (number.isEmpty()) {
            throw new CommandException(Errors.NOT_AN_INTEGER);
        }
        if (number.getAsLong() < 0 || number.getAsLong() > 1) {
            throw new CommandException(Errors.notBetween(0, 1));
        }
        return number.getAsLong() == 1;
    }

    /// `functions` is the only part that can be requested.
    private static SnapshotFilter filter(String text) {
        boolean hasFunctions = false;
        for (String part : text.strip().split("\\s+", -1)) {
            if (part.equalsIgnoreCase("functions")) {
                hasFunctions = true;
            } else if (!part.isEmpty()) {
                throw refusal("Unsupported rdb-filter-only option: " + part);
            }
        }
        return new SnapshotFilter(false, hasFunctions);
    }

    private static CommandException refusal(String reason) {
        return new CommandException(Reply.error("ERR " + reason));
    }
}
