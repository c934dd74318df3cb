package readis.namespaces;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.MemorySize;

/// The quotas of a namespace; 0 means no limit.
///
/// @param keys how many keys
/// @param memory how many bytes of the Java heap, tables included
/// @param ttl the default TTL in seconds, for keys written without one
record Limits(long keys, long memory, long ttl) {

    static final Limits NONE = new Limits(0, 0, 0);

    private static final long LONGEST_TTL = Long.MAX_VALUE / 4000;

    /// A copy updated with the options of `request` from index `first`, such as `MAXKEYS 100 TTL 60`.
    ///
    /// @throws CommandException if an option is invalid
    Limits with(Request request, int first) {
        if ((request.size() - first) % 2 != 0) {
            throw new CommandException(Errors.SYNTAX);
        }
        Limits changed = this;
        for (int i = first; i < request.size(); i += 2) {
            Bytes value = request.word(i + 1);
            changed = switch (request.word(i).toLowerCase().toLatin1()) {
                case "maxkeys" -> new Limits(number(value, Long.MAX_VALUE), changed.memory, changed.ttl);
                case "maxmemory" -> new Limits(changed.keys, size(value), changed.ttl);
                case "ttl" -> new Limits(changed.keys, changed.memory, number(value, LONGEST_TTL));
                default -> throw new CommandException(Errors.SYNTAX);
            };
        }
        return changed;
    }

    private static long number(Bytes word, long max) {
        long number = Integers.parse(word).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
        if (number < 0 || number > max) {
            throw new CommandException(Errors.OUT_OF_RANGE);
        }
        return number;
    }

    private static long size(Bytes word) {
        try {
            return MemorySize.parse(word.toLatin1());
        } catch (IllegalArgumentException | ArithmeticException unreadable) {
            throw new CommandException(Reply.error("ERR MAXMEMORY takes a number of bytes, such as 1048576 or 1mb"));
        }
    }

    /// The arguments that set all of these limits.
    List<Bytes> words() {
        List<Bytes> words = new ArrayList<>();
        List.of("MAXKEYS", Long.toString(keys), "MAXMEMORY", Long.toString(memory), "TTL", Long.toString(ttl))
                .forEach(word -> words.add(Bytes.of(word)));
        return words;
    }
}
