package readis.storage.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.strings.StringFixture;

/// The boundary of `hll-sparse-max-bytes`, for each way in which a new value can split a run of registers.
class SparseLimitProperties {

    private static final int HIGH_LIMIT = 3000;

    /// The new rank differs from all old ones, so no runs are merged afterwards.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aCounterBecomesDenseExactlyWhenItGrowsPastTheLimit(@ForAll("registers") int register,
            @ForAll @IntRange(min = -4, max = 1) int slack) {
        Conversation unlimited = server(HIGH_LIMIT);
        List.of(0, 2, 3, 4, 200).forEach(old -> raise(unlimited, old, 1));
        Bytes before = counter(unlimited);
        raise(unlimited, register, 9);
        int length = counter(unlimited).length();
        Conversation limited = server(length + slack);
        limited.ask(Request.of(List.of(Bytes.of("SET"), Bytes.of("a"), before)));

        raise(limited, register, 9);

        assertThat(limited.ask("PFDEBUG ENCODING a"))
                .isEqualTo(Reply.simple(length > before.length() && slack < 0 ? "dense" : "sparse"));
    }

    @Provide
    Arbitrary<Integer> registers() {
        return Arbitraries.of(0, 1, 2, 3, 4, 5, 50, 100, 199, 201, 16383);
    }

    private static Conversation server(int limit) {
        Rooms counters = RegisterProperties.rows(limit);
        return new Conversation((keyspace, clock) ->
                new StringFixture().rows(keyspace, clock).and(counters.commands(keyspace, clock), List.of()).commands());
    }

    private static void raise(Conversation server, int register, int rank) {
        server.ask(Request.of(List.of(Bytes.of("PFADD"), Bytes.of("a"), ChosenElements.raising(register, rank))));
    }

    private static Bytes counter(Conversation server) {
        return server.holds("a").orElseThrow().value();
    }
}
