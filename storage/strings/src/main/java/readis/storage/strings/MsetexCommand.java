package readis.storage.strings;

import static readis.protocol.command.AclCategory.STRING;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.time.InstantSource;
import java.util.List;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;

/// MSETEX: sets several strings with one TTL, either all or none. The effect is one SET per key.
final class MsetexCommand {

    private static final int FIRST_KEY = 2;
    private static final Reply.Error BAD_COUNT = Reply.error("ERR invalid numkeys value");
    private static final Reply.Error MISSING_PAIRS = Reply.error("ERR wrong number of key-value pairs");

    private final Keyspace keyspace;
    private final InstantSource clock;

    MsetexCommand(Keyspace keyspace, InstantSource clock) {
        this.keyspace = keyspace;
        this.clock = clock;
    }

    Command row() {
        return Command.named("msetex").group("string").since("8.4.0")
                .summary("Atomically sets the string values of one or more keys, with a shared expiration time.")
                .complexity("O(N) where N is the number of keys to set.")
                .syntax("numkeys:integer <data=key value>... [condition=NX | XX] [expiration=EX seconds:integer"
                        + " | PX milliseconds:integer | EXAT unix-time-seconds:unix-time"
                        + " | PXAT unix-time-milliseconds:unix-time | KEEPTTL]")
                .keys(new KeySpec(new KeySpec.Begin.Index(1), new KeySpec.Find.Counted(0, 1, 2), List.of("OW", "update")))
                .flags(WRITE, DENYOOM).categories(STRING)
                .tips("request_policy:multi_shard", "response_policy:all_succeeded").runs(this::run);
    }

    private Reply run(Session session, Request request) {
        int end = endOfPairs(request);
        SetOptions options = SetOptions.ofMsetex(request, end, clock.millis());
        Database database = keyspace.of(session);
        for (int i = FIRST_KEY; i < end; i += 2) {
            if (!options.allows(database, request.word(i))) {
                return Reply.flag(false);
            }
        }
        for (int i = FIRST_KEY; i < end; i += 2) {
            StringCommands.store(database, request.word(i), request.word(i + 1), options);
            keyspace.effects().insteadOf(database.index(),
                    StringCommands.unconditionalSet(request.word(i), request.word(i + 1), options));
        }
        return Reply.flag(true);
    }

    private static int endOfPairs(Request request) {
        long count = Integers.parse(request.word(1)).orElse(0);
        if (count < 1 || count > Integer.MAX_VALUE) {
            throw new CommandException(BAD_COUNT);
        }
        if (FIRST_KEY + 2 * count > request.size()) {
            throw new CommandException(MISSING_PAIRS);
        }
        return FIRST_KEY + 2 * (int) count;
    }
}
