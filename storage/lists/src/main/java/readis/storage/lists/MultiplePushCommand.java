package readis.storage.lists;

import static readis.protocol.command.AclCategory.LIST;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;

/// LMPUSH: pushes the same elements onto several lists, like one LPUSH per list.
///
/// Redis lacks this command, so it is propagated as those LPUSHes.
final class MultiplePushCommand {

    private static final Bytes LPUSH = Bytes.of("LPUSH");
    private static final Reply.Error NO_KEYS = Reply.error("ERR numkeys should be greater than 0");
    private static final Reply.Error TOO_MUCH =
            Reply.error("ERR the elements are too many for this number of lists: push them in several requests");

    /// The most data that one request may create, in bytes, including an overhead per element.
    private static final long MAX_BYTES = 512L << 20;
    private static final int ELEMENT = 512;

    private final Keyspace keyspace;
    private final PushCommands pushes;

    MultiplePushCommand(Keyspace keyspace, PushCommands pushes) {
        this.keyspace = keyspace;
        this.pushes = pushes;
    }

    Command row() {
        return Command.named("lmpush").group("list").since("7.2.0")
                .summary("Prepends elements to each of several lists. Creates the keys that don't exist.")
                .complexity("O(N*M) where N is the number of keys and M the number of elements.")
                .syntax("numkeys:integer key... element...")
                .keys(new KeySpec(new KeySpec.Begin.Index(1), new KeySpec.Find.Counted(0, 1, 1), List.of("RW", "insert")))
                .flags(WRITE, DENYOOM).categories(LIST).runs(this::run);
    }

    private Reply run(Session session, Request request) {
        long number = Lists.atLeast(1, request.word(1), NO_KEYS);
        if (number >= request.size() - 2) {
            throw new CommandException(Errors.SYNTAX);
        }
        int end = 2 + (int) number;
        List<Bytes> keys = request.words().subList(2, end);
        List<Bytes> elements = request.words().subList(end, request.size());
        if (number * elements.stream().mapToLong(element -> element.length() + ELEMENT).sum() > MAX_BYTES) {
            throw new CommandException(TOO_MUCH);
        }
        Database database = keyspace.of(session);
        keys.forEach(key -> database.find(key, ListValue.class));
        return new Reply.Array(keys.stream().map(key -> push(database, key, elements)).toList());
    }

    private Reply push(Database database, Bytes key, List<Bytes> elements) {
        List<Bytes> words = new ArrayList<>(List.of(LPUSH, key));
        words.addAll(elements);
        Request push = Request.of(words);
        keyspace.effects().insteadOf(database.index(), push);
        return pushes.push(database, push, ListEnd.LEFT);
    }
}
