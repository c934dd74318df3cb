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
import readis.persistence.Datasets;
import readis.persistence.LosingDisk;
import readis.persistence.Scripts;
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

    /// [RestartProperties] adds all other commands, settings, and several restarts.
    @Property(tries = 100)
    @Law("PER-22")
    void readingTheLogGivesTheKeyspace(@ForAll("withRewrites") List<Step> steps, @ForAll boolean compact) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk, "appendfsync", "no", "aof-use-rdb-preamble", compact ? "yes" : "no");
        steps.forEach(house::take);
        Datasets.assertEqual("after a restart from the AOF", Datasets.of(LogHouse.on(disk.kill()).conversation()),
                Datasets.of(house.conversation()));
    }

    /// But for when consumers were last heard of.
    @Property(tries = 200)
    @Law("PER-22")
    void commandsTellAllOfAStream(@ForAll("streams") List<Step> steps) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk, "aof-use-rdb-preamble", "no");
        steps.forEach(house::take);
        house.rewrite();
        LogHouse later = new LogHouse(disk.kill(), LogHouse.Surroundings.SIMPLE);
        later.conversation().pass(AN_HOUR);
        later.start();
        Datasets.assertEqual("after BGREWRITEAOF without an RDB preamble, and a restart", Datasets.of(later.conversation()),
                Datasets.of(house.conversation()));
        assertThat(List.of(stream(later, "a"), stream(later, "b"))).containsExactly(stream(house, "a"), stream(house, "b"));
    }

    private static String stream(LogHouse house, String key) {
        Optional<Long> deadline = house.conversation().holds(key).flatMap(Conversation.Held::deadline);
        return deadline + house.conversation().ask("XINFO STREAM " + key + " FULL COUNT 0").toString()
                .replaceAll("(seen-time|active-time|radix-tree-\\w+)], value=Int\\[value=-?\\d+", "$1");
    }

    @Property(tries = 100)
    @Law("PER-23")
    void aLogThatIsCutGivesWhatWasThereBefore(@ForAll("conversations") List<Step> steps, @ForAll("shares") double share) {
        LosingDisk disk = new LosingDisk();
        LogHouse house = LogHouse.on(disk);
        TreeMap<Integer, Map<String, String>> moments = new TreeMap<>(Map.of(0, Map.of()));
        for (Step step : steps) {
            house.take(step);
            moments.put(disk.contents().get(FILE).length(), Datasets.of(house.conversation()));
        }
        Bytes whole = disk.contents().get(FILE);
        int length = (int) (whole.length() * share);
        disk.put(FILE, whole.slice(0, length).toArray());
        LogHouse recovered = LogHouse.on(disk);
        String place = "after loading the first %s of the AOF's %s bytes".formatted(length, whole.length());
        Datasets.assertEqual(place, Datasets.of(recovered.conversation()), moments.floorEntry(length).getValue());
        recovered.say("SET c new");
        Datasets.assertEqual(place + ", SET c new and a restart", Datasets.of(LogHouse.on(disk).conversation()),
                Datasets.of(recovered.conversation()));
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
        return Scripts.shrinkable(StreamSteps.conversations(Arbitraries.oneOf(StepArbitraries.passes(),
                Arbitraries.just(Step.of("PEXPIRE a " + 2 * AN_HOUR)))));
    }

    @Provide
    Arbitrary<Double> shares() {
        return Arbitraries.doubles().between(0, 1);
    }
}
