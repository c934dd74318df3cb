package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.storage.scenarios.ScenarioServer;
import readis.storage.scenarios.Scenarios;

/// A full SCAN with each option, while keys of two types are added, overwritten and deleted, or expire.
/// `DictScanProperties` tries more ways to resize a table between two calls.
@StatisticsReport(onFailureOnly = true)
class ScanProperties {

    private static final String NEXT_CALL = "-- the next call of SCAN --";
    private static final int MAX_CALLS = 10_000;

    private final ScenarioServer server = ScenarioServer.master(ScenarioServer.TTL_STAND_INS);

    /// One scan in progress.
    private final class Scan {
        private final String options;
        private final Set<String> keysThroughout = new TreeSet<>(server.liveKeys());
        private final Set<String> returned = new HashSet<>();
        private String cursor = "0";
        private int calls;

        Scan(String options) {
            this.options = options;
            keysThroughout.removeIf(key -> !isSelected(key));
        }

        /// The names of sets begin with s.
        private boolean isSelected(String key) {
            return (!options.contains("MATCH") || key.endsWith("1")) && (!options.contains("TYPE") || key.contains(":s"));
        }

        boolean isComplete() {
            return calls > 0 && cursor.equals("0");
        }

        void call() {
            String command = "SCAN " + cursor + " " + options;
            List<Reply> reply = ((Reply.Array) server.run(command)).items();
            for (Reply name : ((Reply.Array) reply.getLast()).items()) {
                String key = server.selectedDatabase() + ":" + ReplyText.of(name);
                assertThat(returned.add(key)).withFailMessage("%s returned %s a second time", command, key).isTrue();
                assertThat(isSelected(key)).withFailMessage("%s returned %s despite its options", command, key).isTrue();
            }
            cursor = ReplyText.of(reply.getFirst());
            calls++;
            assertThat(calls).as("the calls of one scan").isLessThan(MAX_CALLS);
        }
    }

    /// The scan begins at its first call, and is completed after the scenario.
    @Property(tries = 200)
    @Law("STO-3")
    void everyKeyThatStaysIsReturnedOnce(@ForAll("scenarios") List<String> scenario, @ForAll("options") String options) {
        server.reset();
        List<String> setup = scenario.stream().takeWhile(line -> !line.equals(NEXT_CALL)).toList();
        setup.forEach(server::run);
        Scan scan = new Scan(options);
        for (int i = setup.size(); i < scenario.size() && !scan.isComplete(); i++) {
            if (scenario.get(i).equals(NEXT_CALL)) {
                scan.call();
            } else {
                server.run(scenario.get(i));
                scan.keysThroughout.retainAll(server.liveKeys());
            }
        }
        Scenarios.cover("the scan has several calls during the changes", scan.calls > 1, 20);
        while (!scan.isComplete()) {
            scan.call();
        }

        assertThat(scan.keysThroughout.stream().filter(key -> !scan.returned.contains(key)))
                .as("the keys that existed throughout the full scan, but were not returned").isEmpty();
    }

    @Provide
    Arbitrary<String> options() {
        return Arbitraries.of(Combinations.of("", "COUNT 1", "COUNT 3", "COUNT 40", "COUNT 9223372036854775807")
                .thenOneOf("", "", "MATCH *1").thenOneOf("", "", "TYPE set", "TYPE SET").lines());
    }

    @Provide
    Arbitrary<List<String>> scenarios() {
        Combinations strings = Combinations.of("SET k{1..3} x", "SET k{1..20} y").thenOneOf("", "PX 5", "PX 9000");
        Combinations sets = Combinations.of("SADD s{1..2} x", "SADD s{1..12} y");
        Combinations growth = Combinations.of("SET t{1..40} x", "SET t{1..260} x").thenAnyOf("PX 4");
        Combinations call = Combinations.of(NEXT_CALL);
        return Scenarios.of(List.of(Combinations.of("SELECT 0", "SELECT 1"), strings, sets, growth), 12,
                List.of(call, call, call, strings, growth, Combinations.of("DEL t{1..260}"),
                        Combinations.of("-- 5 ms pass --", ScenarioServer.REHASH, "RENAME k1 k2")));
    }
}
