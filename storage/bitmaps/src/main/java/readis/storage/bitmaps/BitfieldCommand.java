package readis.storage.bitmaps;

import static readis.protocol.command.AclCategory.BITMAP;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;
import readis.storage.strings.RawString;
import readis.storage.strings.StringValue;

/// BITFIELD and BITFIELD_RO: a string as a row of integers of any width.
///
/// All operations are read before the first is done, so that an error changes nothing (law STO-8). Then the string grows
/// at once as far as any of them writes.
///
/// Differs from Redis in: a string that has grown has changed, and everyone is told so. Redis tells nobody when all
/// writes failed (`OVERFLOW FAIL`), and its replicas keep the shorter string.
final class BitfieldCommand {

    private static final Reply.Error ONLY_GET = Reply.error("ERR BITFIELD_RO only supports the GET subcommand");

    private static final String GET = "GET <get-block=encoding offset:integer>";
    private static final String WRITES = "<write=[OVERFLOW <overflow-block=WRAP | SAT | FAIL>] "
            + "<write-operation=SET <set-block=encoding offset:integer value:integer> "
            + "| INCRBY <incrby-block=encoding offset:integer increment:integer>>>";

    private final Keyspace keyspace;
    private final LongSupplier longest;

    /// @param longest how many bytes a string may have (`proto-max-bulk-len`)
    BitfieldCommand(Keyspace keyspace, LongSupplier longest) {
        this.keyspace = keyspace;
        this.longest = longest;
    }

    List<Command> rows() {
        return List.of(
                row("bitfield", "3.2.0", "Performs arbitrary bitfield integer operations on strings.")
                        .syntax("key [operation=" + GET + " | " + WRITES + "]...")
                        .keys(KeySpec.at(1, "RW access update variable_flags")
                                .noted("This command allows both access and modification of the key")
                                .varying(BitfieldCommand::keyFlags))
                        .flags(WRITE, DENYOOM).runs(this::run),
                row("bitfield_ro", "6.0.0", "Performs arbitrary read-only bitfield integer operations on strings.")
                        .syntax("key [" + GET + "]...")
                        .keys(KeySpec.at(1, "RO access")).flags(READONLY, FAST).runs(this::runReading));
    }

    private static Command.Row row(String name, String since, String summary) {
        return Command.named(name).group("bitmap").since(since).summary(summary)
                .complexity("O(1) for each subcommand specified").categories(BITMAP);
    }

    private static String keyFlags(Request request) {
        return BitfieldOperation.onlyReads(request) ? "RO access" : "RW access update";
    }

    private Reply run(Session session, Request request) {
        List<BitfieldOperation> operations = BitfieldOperation.parse(request, longest);
        return lastByteWritten(operations) < 0 ? read(session, request, operations)
                : write(session, request.word(1), operations);
    }

    private Reply runReading(Session session, Request request) {
        List<BitfieldOperation> operations = BitfieldOperation.parse(request, longest);
        if (lastByteWritten(operations) >= 0) {
            throw new CommandException(ONLY_GET);
        }
        return read(session, request, operations);
    }

    /// The highest index that any of `operations` writes to, or -1 if they only read.
    private static long lastByteWritten(List<BitfieldOperation> operations) {
        long last = -1;
        for (BitfieldOperation operation : operations) {
            last = Math.max(last, operation.lastByteWritten());
        }
        return last;
    }

    private Reply read(Session session, Request request, List<BitfieldOperation> operations) {
        Bits bits = keyspace.of(session).read(request.word(1), StringValue.class).map(Bits::of).orElse(Bits.NONE);
        List<Reply> replies = new ArrayList<>(operations.size());
        for (BitfieldOperation operation : operations) {
            replies.add(Reply.integer(operation.number(bits)));
        }
        return new Reply.Array(replies);
    }

    private Reply write(Session session, Bytes key, List<BitfieldOperation> operations) {
        Database database = keyspace.of(session);
        Optional<StringValue> present = database.find(key, StringValue.class);
        int end = (int) lastByteWritten(operations) + 1;
        RawString raw = RawString.toChange(present, end, keyspace, session);
        int length = raw.length();
        raw.growTo(end);
        database.update(key, raw);
        boolean grown = raw.length() > length;
        int changes = 0;
        List<Reply> replies = new ArrayList<>(operations.size());
        for (BitfieldOperation operation : operations) {
            long before = operation.number(Bits.of(raw));
            OptionalLong after = operation.after(before);
            after.ifPresent(number -> operation.write(raw, number));
            changes += !operation.reads() && after.isPresent() && (grown || after.getAsLong() != before) ? 1 : 0;
            replies.add(after.isEmpty() ? Reply.NULL
                    : Reply.integer(operation.answersNew() ? after.getAsLong() : before));
        }
        if (grown || changes > 0) {
            database.changed(Kind.STRING, "setbit", key, Math.max(1, changes));
        }
        return new Reply.Array(replies);
    }
}
