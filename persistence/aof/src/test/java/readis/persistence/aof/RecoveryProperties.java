package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Step;
import readis.storage.StepArbitraries;
import readis.storage.StreamSteps;

/// What is read from a log, be it whole or not.
class RecoveryProperties {

    private static final Path FILE = LogHouse.DIRECTORY.resolve("appendonly.aof.1.incr.aof");
    private static final long AN_HOUR = 3_600_000;

    @Property(tries = 200)
    @Law("PER-22")
    void readingTheLogGivesTheKeyspace(@ForAll("withRewrites") List<Step> steps, @ForAll boolean compact) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk, "appendfsync", "no", "aof-use-rdb-preamble", compact ? "yes" : "no");
        steps.forEach(house::take);
        Map<String, Conversation.Held> recovered = LogHouse.on(disk.kill()).contents();
        assertThat(withoutGroups(recovered)).isEqualTo(withoutGroups(house.contents()));
    }

    /// What is pending in a stream is not all told by commands: the next property looks into groups.
    private static Map<String, String> withoutGroups(Map<String, Conversation.Held> contents) {
        Map<String, String> plain = new TreeMap<>();
        contents.forEach((key, held) -> plain.put(key,
                held.value().toString().replaceAll("group .*", "") + held.deadline()));
        return plain;
    }

    /// But for when consumers were last heard of, and what is pending of entries that are gone: XAUTOCLAIM forgets that.
    @Property(tries = 200)
    @Law("PER-22")
    void commandsTellAllOfAStream(@ForAll("streams") List<Step> steps) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk, "aof-use-rdb-preamble", "no");
        steps.forEach(house::take);
        house.say("XAUTOCLAIM a g p 9999 0", "XAUTOCLAIM a h p 9999 0");
        house.say("XAUTOCLAIM b g p 9999 0", "XAUTOCLAIM b h p 9999 0");
        house.rewrite();
        LogHouse later = new LogHouse(disk.kill(), LogHouse.Surroundings.SIMPLE);
        later.conversation().pass(AN_HOUR);
        later.start();
        assertThat(List.of(stream(later, "a"), stream(later, "b"))).containsExactly(stream(house, "a"), stream(house, "b"));
    }

    private static String stream(LogHouse house, String key) {
        Optional<Long> deadline = house.conversation().holds(key).flatMap(Conversation.Held::deadline);
        return deadline + house.conversation().ask("XINFO STREAM " + key + " FULL COUNT 0").toString()
                .replaceAll("(seen-time|active-time|radix-tree-\\w+)], value=Int\\[value=-?\\d+", "$1");
    }

    @Property(tries = 200)
    @Law("PER-23")
    void aLogThatIsCutGivesWhatWasThereBefore(@ForAll("conversations") List<Step> steps, @ForAll("shares") double share) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk);
        TreeMap<Integer, Map<String, Conversation.Held>> moments = new TreeMap<>(Map.of(0, Map.of()));
        for (Step step : steps) {
            house.take(step);
            moments.put(disk.contents().get(FILE).length(), house.contents());
        }
        Bytes whole = disk.contents().get(FILE);
        int length = (int) (whole.length() * share);
        disk.put(FILE, whole.slice(0, length).toArray());
        LogHouse recovered = LogHouse.on(disk);
        assertThat(recovered.contents()).isEqualTo(moments.floorEntry(length).getValue());
        recovered.say("SET c new");
        assertThat(LogHouse.on(disk).contents()).isEqualTo(recovered.contents());
    }

    @Property(tries = 100)
    @Law("PER-24")
    void nonsenseIsRefusedWhereItStands(@ForAll("conversations") List<Step> steps, @ForAll("shares") double share) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk);
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (Step step : steps) {
            house.take(step);
            ends.add(disk.contents().get(FILE).length());
        }
        String whole = disk.contents().get(FILE).toLatin1();
        int place = ends.get((int) (share * (ends.size() - 1)));
        disk.put(FILE, Bytes.ofLatin1(whole.substring(0, place) + "nonsense\r\n" + whole.substring(place)).toArray());
        Map<Path, Bytes> before = disk.contents();
        assertThatThrownBy(() -> LogHouse.on(disk)).isInstanceOf(UnrecoverableException.class)
                .hasMessageContaining("at offset " + place + ":");
        assertThat(disk.contents()).isEqualTo(before);
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return LogSteps.conversations();
    }

    @Provide
    Arbitrary<List<Step>> withRewrites() {
        return Arbitraries.oneOf(LogSteps.withRewrites(),
                StreamSteps.conversations(Arbitraries.just(Step.of("BGREWRITEAOF"))));
    }

    @Provide
    Arbitrary<List<Step>> streams() {
        return StreamSteps.conversations(Arbitraries.oneOf(StepArbitraries.passes(),
                Arbitraries.just(Step.of("PEXPIRE a " + 2 * AN_HOUR))));
    }

    @Provide
    Arbitrary<Double> shares() {
        return Arbitraries.doubles().between(0, 1);
    }
}
