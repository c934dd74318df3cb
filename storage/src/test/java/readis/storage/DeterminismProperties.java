package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.storage.sortedsets.SortedSet;

/// Law STO-15: two servers with different encodings, hash seeds and random numbers end up with the same data.
class DeterminismProperties {

    private static final List<String> LIMITS = List.of("set-max-intset-entries", "set-max-listpack-entries",
            "hash-max-listpack-entries", "zset-max-listpack-entries", "list-max-listpack-size", "stream-node-max-entries");

    /// @param limit the value of all settings that limit a compact encoding
    record Setup(int limit, int sparseBytes) {

        Rooms rooms() {
            return Rooms.storageWith(Stream.concat(LIMITS.stream().flatMap(name -> Stream.of(name, String.valueOf(limit))),
                    Stream.of("hll-sparse-max-bytes", String.valueOf(sparseBytes))).toList());
        }
    }

    @Property(tries = 300)
    @Law("STO-15")
    void aReplicaWithOtherEncodingsGetsTheSameData(@ForAll("scenarios") List<Step> steps, @ForAll("setups") Setup one,
            @ForAll("setups") Setup other) {
        Conversation master = new Conversation(one.rooms());
        Conversation replica = new Conversation(other.rooms(), _ -> _ -> false, new SipHash(3, 4), Session.forReplay());
        for (Step step : steps) {
            master.take(step);
            master.heardEffects().forEach(replica::replay);
            assertThat(data(replica)).as("after %s", step).isEqualTo(data(master));
        }
    }

    /// SPOP and trimming with `~` are free to choose. The bytes of a HyperLogLog are its encoding.
    @Property(tries = 200)
    @Law("STO-15")
    void aMasterWithOtherEncodingsComputesTheSameData(@ForAll("scenarios") List<Step> steps) {
        Conversation compact = new Conversation(new Setup(128, 3000).rooms());
        Conversation large = new Conversation(new Setup(1, 3000).rooms(), clock -> deadline -> clock.millis() > deadline,
                new SipHash(3, 4), new Session(1, true));
        for (Step step : steps.stream().filter(step -> !step.toString().matches("(?s)SPOP .*|X.* ~ .*")).toList()) {
            compact.take(step);
            large.take(step);
            assertThat(large.living(data(large))).as("after %s", step).isEqualTo(compact.living(data(compact)));
        }
    }

    /// As in Redis, a listpack stores a score of -0 as 0, so scores are compared as numbers.
    private static Map<String, Conversation.Held> data(Conversation server) {
        Map<String, Conversation.Held> data = new TreeMap<>(server.contents());
        data.replaceAll((place, held) -> {
            String[] databaseAndKey = place.split(":", 2);
            Optional<Value> value = server.keyspace().databases().get(Integer.parseInt(databaseAndKey[0])).contents()
                    .value(Bytes.of(databaseAndKey[1]));
            return value.orElseThrow() instanceof SortedSet set ? new Conversation.Held(scores(set), held.deadline()) : held;
        });
        return data;
    }

    private static Bytes scores(SortedSet set) {
        List<String> members = new ArrayList<>();
        set.forEach(set.ranks(), false, (member, score) -> members.add(member + "=" + (score + 0.0)));
        return Bytes.of(members.toString());
    }

    @Provide
    Arbitrary<Setup> setups() {
        return Combinators.combine(Arbitraries.of(1, 3, 128), Arbitraries.of(0, 25, 3000, 9000)).as(Setup::new);
    }

    @Provide
    Arbitrary<List<Step>> scenarios() {
        return Arbitraries.frequencyOf(Tuple.of(3, StepArbitraries.conversationsOnTopics(StepArbitraries.steps())),
                Tuple.of(1, StreamSteps.conversations(StepArbitraries.passes())),
                Tuple.of(6, AmbiguousSteps.scenarios())).withoutEdgeCases();
    }
}
