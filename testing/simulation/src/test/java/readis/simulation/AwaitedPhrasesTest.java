package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// [ScriptGenerator] aims faults with `until PHRASE`. If no server logs the phrase, the fault silently comes late.
class AwaitedPhrasesTest {

    private static final String UNTIL = "until ";

    @ParameterizedTest
    @CsvSource({"replication a b", "sentinel a b | s1 s2 s3", "cluster a b c | d"})
    void eachAwaitedPhraseIsLoggedWhenAMasterCrashesAndReturns(String topology) {
        Script script = Script.parse(topology + "\ncrash a\nwait 14s\nrestart a\nwait 2s");
        List<String> log = Simulation.check(script).events().stream()
                .filter(event -> event.kind() == Run.Kind.LOG || event.kind() == Run.Kind.FAILOVER)
                .map(Run.Event::text).toList();
        List<String> phrases = IntStream.rangeClosed(1, 300).mapToObj(script.scenario()::script)
                .flatMap(generated -> generated.steps().stream()).filter(step -> step.startsWith(UNTIL))
                .map(step -> step.substring(UNTIL.length())).distinct().toList();

        assertThat(phrases).isNotEmpty();
        assertThat(phrases).filteredOn(phrase -> log.stream().noneMatch(line -> line.contains(phrase)))
                .as("the phrases that no server logged").isEmpty();
    }
}
