package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Effect;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.StepArbitraries;
import readis.storage.StreamSteps;

/// What is replayed of streams leads to the same streams with the same groups, to the millisecond, on a server whose clock
/// goes wrong and whose nodes are larger.
class StreamReplayProperties {

    private static final long AN_HOUR = 3_600_000;

    @Property(tries = 500)
    @Law("STO-7")
    void replayLeadsToTheSameGroups(@ForAll("conversations") List<Step> conversation) {
        replaysAlike(conversation, SmallNodes.rooms(2));
    }

    /// Adds XDELEX, XACKDEL, and trimming with DELREF and ACKED, whose effects are commands of Redis 7.2.
    @Property(tries = 100)
    @Law("STO-7")
    void replayLeadsToTheSameGroupsUnderEveryPolicy(@ForAll("groupScripts") List<Step> script) {
        replaysAlike(script, SmallNodes.rooms(2));
    }

    @Provide
    Arbitrary<List<Step>> groupScripts() {
        return GroupScripts.scripts();
    }

    static void replaysAlike(List<Step> conversation, Rooms rooms) {
        Conversation original = new Conversation(rooms);
        Conversation replica = new Conversation(Rooms.STORAGE);
        replica.pass(AN_HOUR);
        for (Step step : conversation) {
            Map<String, String> before = contents(original);
            original.take(step);
            List<List<Effect>> groups = original.heardEffects();
            assertThat(groups).as("one group at most after %s", step).hasSizeLessThanOrEqualTo(1);
            groups.forEach(replica::replay);
            Map<String, String> after = contents(original);
            assertThat(contents(replica)).as("after %s, replayed as %s", step, groups).isEqualTo(after);
            assertThat(groups.isEmpty() || !after.equals(before) || repeats(step))
                    .as("%s changed nothing but is replayed as %s", step, groups).isTrue();
        }
    }

    /// These may set what is already so: a change all the same, as in Redis.
    private static boolean repeats(Step step) {
        return step.toString().matches("(XSETID|XGROUP SETID|XCLAIM|XAUTOCLAIM|XREADGROUP|COPY) .*");
    }

    private static Map<String, String> contents(Conversation talk) {
        Map<String, String> contents = new TreeMap<>();
        StepArbitraries.KEYS.forEach(key -> talk.keyspace().databases().getFirst().find(Bytes.of(key))
                .ifPresent(stream -> contents.put(key, StreamContent.withTimes((StreamValue) stream))));
        return contents;
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StreamSteps.conversations(Arbitraries.oneOf(StepArbitraries.passes(), StreamSteps.mistakes(),
                Arbitraries.of("COPY a b REPLACE", "DEL b", "RENAME a b").map(Step::of)));
    }
}
