package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.expiration.Eviction;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate.Verdict;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.transactions.Transactions;

/// The limit's arithmetic, for sizes on both sides of each mark. There is no `maxmemory`, so nothing is evicted.
class HeapLimitProperties {

    private static final long MB = 1 << 20;
    private static final long HEAP = 12 * MB;
    private static final long NEAR = 4 * MB;
    private static final long LIMIT = 8 * MB;
    private static final long CEILING = 9 * MB;

    /// A command for each combination of flags that the limit distinguishes.
    enum Kind {
        GET(CommandFlag.READONLY, CommandFlag.FAST),
        DEL(CommandFlag.WRITE),
        EXPIRE(CommandFlag.WRITE, CommandFlag.FAST),
        SET(CommandFlag.WRITE, CommandFlag.DENYOOM),
        COPY(CommandFlag.WRITE, CommandFlag.DENYOOM);

        @SuppressWarnings("ImmutableEnumChecker") // never modified
        private final CommandFlag[] flags;

        Kind(CommandFlag... flags) {
            this.flags = flags;
        }

        Command command() {
            return Command.named(name().toLowerCase(Locale.ROOT)).flags(flags).runs((_, _) -> Reply.OK);
        }

        boolean needsMemory() {
            return this == SET || this == COPY;
        }

        boolean addsData() {
            return needsMemory() || this == EXPIRE;
        }
    }

    private final Session client = new Session(1, true);
    private HeapLimit limit;
    private long used;

    @BeforeTry
    void createLimit() {
        Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> false);
        limit = new HeapLimit(HEAP, () -> used, new Eviction(keyspace, () -> 0, () -> 0, Seed.random()),
                new Transactions(keyspace, (_, _, _) -> Reply.OK), () -> false, keyspace.effects());
    }

    @Provide
    Arbitrary<Long> sizes() {
        return Arbitraries.of(0L, NEAR, NEAR + 1, LIMIT, LIMIT + 1, CEILING, CEILING + 1, CEILING + MB, CEILING + MB + 1);
    }

    @Property
    void theLimitRefusesWhatMaxmemoryWouldAndTheCeilingAllGrowth(@ForAll("sizes") long size, @ForAll Kind kind) {
        used = size;

        boolean expected = (size > LIMIT && kind.needsMemory()) || (size > CEILING && kind.addsData());

        assertThat(refuses(client, kind)).as("whether the client is refused").isEqualTo(expected);
        assertThat(refuses(Session.forReplay(), kind)).as("whether a replay is refused").isFalse();
    }

    @Property
    void theRoomEndsAtTheCeiling(@ForAll("sizes") long size) {
        used = size;

        assertThat(size + limit.room()).as("the used bytes plus the room").isEqualTo(CEILING);
        assertThat(limit.limit()).as("the limit").isEqualTo(LIMIT);
    }

    @Property
    void onlyASmallWriteFarBelowTheLimitReliesOnTheLastRoundsCount(@ForAll("sizes") long counted, @ForAll Kind kind) {
        used = counted;
        limit.beforeSleep();
        used = CEILING + 1;

        boolean isCounted = counted > NEAR || kind == Kind.COPY;

        assertThat(refuses(client, kind)).as("whether it is refused in this round").isEqualTo(kind.addsData() && isCounted);
        limit.beforeSleep();
        assertThat(refuses(client, kind)).as("whether it is refused in the next round").isEqualTo(kind.addsData());
    }

    @Property
    void aScriptsFirstWriteIsJudgedLikeAClientsUpToTheCeiling(@ForAll("sizes") long size, @ForAll Kind kind) {
        used = size;
        Session script = beginScript();

        boolean expected = (size > LIMIT && kind.needsMemory()) || (size > CEILING && kind != Kind.GET);

        assertThat(refusesInScript(script, kind)).as("whether the script is refused").isEqualTo(expected);
    }

    @Property
    void aScriptThatHasWrittenIsStoppedOnlyAboveTheCeilingAndAfterAMegabyte(@ForAll("sizes") long first,
            @ForAll("sizes") long later, @ForAll Kind kind) {
        used = Math.min(first, CEILING);
        long before = used;
        Session script = beginScript();
        assertThat(refusesInScript(script, Kind.DEL)).as("whether the first write is refused").isFalse();
        used = later;

        boolean expected = kind.addsData() && later > CEILING && later > before + MB;

        assertThat(refusesInScript(script, kind)).as("whether the second command is refused").isEqualTo(expected);
    }

    private Session beginScript() {
        Command eval = Command.named("eval").runs((_, _) -> Reply.OK);
        assertThat(limit.check(client, eval, Request.of("EVAL"))).isEqualTo(Verdict.PASS);
        return client.forScript();
    }

    private boolean refuses(Session session, Kind kind) {
        return limit.check(session, kind.command(), Request.of(kind.name())) instanceof Verdict.Answer;
    }

    private boolean refusesInScript(Session script, Kind kind) {
        return limit.checkScript(script, kind.command(), Request.of(kind.name())) instanceof Verdict.Answer;
    }
}
