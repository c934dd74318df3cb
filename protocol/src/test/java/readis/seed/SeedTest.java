package readis.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs tests within a test, each time as if a whole run had one seed.
class SeedTest {

    private static final List<String> DRAWN = new ArrayList<>();

    private final String seedOfThisRun = System.getProperty(Seed.PROPERTY, "");
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    /// Uses every source of randomness available to a test.
    static class Draws {

        private final int field = Seed.random().nextInt();

        @Property(tries = 20)
        void inputs(@ForAll int input) {
            DRAWN.add("input " + input + " " + field + " " + Seed.random().nextInt());
        }

        @Example
        void samples() {
            DRAWN.add("samples " + Arbitraries.integers().sampleStream().limit(20).toList() + " " + field);
        }

        @Test
        void numbers() {
            DRAWN.add("numbers " + Seed.random().nextInt() + " " + Seed.random().nextInt() + " " + field);
        }
    }

    private List<String> draw(String seed, DiscoverySelector tests) {
        System.setProperty(Seed.PROPERTY, seed);
        DRAWN.clear();
        LauncherConfig ours = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false)
                .addTestExecutionListeners(new SeedListener(new PrintStream(printed))).build();
        LauncherFactory.create(ours).execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build());
        return List.copyOf(DRAWN);
    }

    @AfterEach
    void giveBack() {
        System.setProperty(Seed.PROPERTY, seedOfThisRun);
    }

    @Test
    void oneSeedGivesAllTestsTheSameNumbersAgain() {
        DiscoverySelector all = DiscoverySelectors.selectClass(Draws.class);
        assertThat(draw("7", all)).hasSize(22).isEqualTo(draw("7", all)).doesNotContainAnyElementsOf(draw("8", all));
    }

    @Test
    void aTestThatRunsAloneGetsTheNumbersOfTheWholeRun() {
        List<String> whole = draw("7", DiscoverySelectors.selectClass(Draws.class));
        for (String test : List.of("inputs(int)", "samples()", "numbers()")) {
            assertThat(draw("7", DiscoverySelectors.selectMethod(Draws.class.getName() + "#" + test)))
                    .isNotEmpty().isSubsetOf(whole);
        }
    }

    @Test
    void withoutASeedEachRunIsAnother() {
        DiscoverySelector all = DiscoverySelectors.selectClass(Draws.class);
        assertThat(draw("", all)).isNotEqualTo(draw("", all));
        assertThat(printed.toString()).isEmpty();
    }

    @Test
    void aRunSaysItsSeedAtItsEnd() {
        draw("7", DiscoverySelectors.selectClass(Draws.class));
        assertThat(printed.toString()).isEqualTo("Random inputs came from seed 7. Again: -Dseed=7" + System.lineSeparator());
    }

    @Test
    void aSeedIsANumber() {
        System.setProperty(Seed.PROPERTY, "seven");
        assertThatThrownBy(Seed::given).hasMessage("-Dseed takes a whole number, not 'seven'");
    }
}
