package readis.storage.streams;

import static readis.protocol.command.AclCategory.STREAM;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;
import readis.storage.streams.EntryRemoval.Outcome;

/// XDELEX and XACKDEL: deletions that take consumer groups into account. Both reply with one [Outcome] per ID.
final class RemovalCommands {

    private static final Reply.Error BAD_COUNT = Reply.error("ERR Number of IDs must be a positive integer");
    private static final Reply.Error TOO_FEW_IDS =
            Reply.error("ERR The `numids` parameter must match the number of arguments");

    private record Options(ReferencePolicy policy, List<Bytes> ids) {
    }

    private final Keyspace keyspace;

    RemovalCommands(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    List<Command> rows() {
        return List.of(
                row("xdelex", "key", "Deletes stream entries, with a policy for those that groups still refer to.")
                        .keys(KeySpec.at(1, "RW delete")).runs(this::delete),
                row("xackdel", "key group", "Acknowledges pending entries of a group and deletes them from the stream.")
                        .keys(KeySpec.at(1, "RW update delete")).runs(this::acknowledgeAndDelete));
    }

    private static Command.Row row(String name, String target, String summary) {
        return Command.named(name).group("stream").since("8.2.0").summary(summary)
                .complexity("O(G) for each ID, where G is the number of consumer groups.")
                .syntax(target + " " + ReferencePolicy.SYNTAX + " IDS <ids=numids:integer id...>")
                .flags(WRITE, FAST).categories(STREAM);
    }

    private Reply delete(Session session, Request request) {
        Database database = keyspace.of(session);
        Optional<StreamValue> stream = database.find(request.word(1), StreamValue.class);
        return remove(database, request.word(1), stream, options(request, 2), EntryRemoval::delete);
    }

    private Reply acknowledgeAndDelete(Session session, Request request) {
        Database database = keyspace.of(session);
        Bytes group = request.word(2);
        database.beforeChange(request.word(1));
        Optional<StreamValue> stream = database.read(request.word(1), StreamValue.class)
                .filter(found -> found.group(group).isPresent());
        return remove(database, request.word(1), stream, options(request, 3),
                (removal, id) -> removal.acknowledgeAndDelete(group, id));
    }

    private Reply remove(Database database, Bytes key, Optional<StreamValue> stream, Options options,
            BiFunction<EntryRemoval, StreamId, Outcome> action) {
        if (stream.isEmpty()) {
            return new Reply.Array(Collections.nCopies(options.ids().size(), Reply.integer(Outcome.NOT_FOUND.code)));
        }
        List<StreamId> ids = options.ids().stream().map(IdSyntax::exact).toList();
        EntryRemoval removal = new EntryRemoval(database, keyspace.effects(), key, stream.get(), options.policy());
        long before = stream.get().length();
        List<Reply> codes = new ArrayList<>();
        for (StreamId id : ids) {
            codes.add(Reply.integer(action.apply(removal, id).code));
        }
        int deleted = Math.toIntExact(before - stream.get().length());
        if (deleted > 0) {
            database.changed(Kind.STREAM, "xdel", key, deleted);
        }
        return new Reply.Array(codes);
    }

    /// The policy may precede or follow the IDs. The commands' arity ensures that valid options include IDS.
    private static Options options(Request request, int first) {
        Optional<ReferencePolicy> policy = Optional.empty();
        List<Bytes> ids = List.of();
        int position = first;
        while (position < request.size()) {
            Bytes word = request.word(position++);
            if (word.equalsIgnoreCase("ids") && position < request.size()) {
                ids = countedIds(request, position);
                position += 1 + ids.size();
            } else if (policy.isEmpty() && ReferencePolicy.named(word).isPresent()) {
                policy = ReferencePolicy.named(word);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        return new Options(policy.orElse(ReferencePolicy.KEEPREF), ids);
    }

    private static List<Bytes> countedIds(Request request, int countAt) {
        long count = Integers.parse(request.word(countAt)).orElse(0);
        if (count < 1) {
            throw new CommandException(BAD_COUNT);
        }
        if (count >= request.size() - countAt) {
            throw new CommandException(TOO_FEW_IDS);
        }
        return request.words().subList(countAt + 1, countAt + 1 + (int) count);
    }
}
