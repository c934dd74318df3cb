package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows of each complaint of [LawIndex] that it is made where it is due.
class LawIndexSampleTest {

    private static final String STATEMENTS = "wire/README.md";
    private static final String TESTS = "wire/src/test/java/wire/WireProperties.java";

    @TempDir
    private Path folder;
    private SmallRepository small;

    @BeforeEach
    void write() {
        small = SmallRepository.in(folder);
    }

    @Test
    void usage() {
        LawIndex index = index();
        assertThat(index.lawlessRooms()).isEmpty();
        assertThat(index.badNumbers()).isEmpty();
        assertThat(index.unproven()).isEmpty();
        assertThat(index.toothless()).isEmpty();
        assertThat(index.unexplained()).isEmpty();
        assertThat(index.unknown()).isEmpty();
        assertThat(index.page()).contains("## 01 · Wire").contains("| **WIR-1** | What was sent arrives. "
                + "| [WireProperties.arrives](../../wire/src/test/java/wire/WireProperties.java) "
                + "| [WireProperties.rejectsALossyWire](../../wire/src/test/java/wire/WireProperties.java) |")
                .contains("does not arrive at `Wire.end`.");
    }

    @Test
    void thePageRepeatsTheAssumptionsWithWorkingLinks() {
        small.replace(STATEMENTS, "`Wire.end`. |", """
                `Wire.end`. |

                ## Assumptions

                See [a](../docs/01-wire.md#a), [b](#b), [c](plug/README.md)
                and [d](https://redis.io/#d).

                ## Try it
                """);
        assertThat(index().page()).endsWith("""
                ### Wire: assumptions

                See [a](../01-wire.md#a), [b](../../wire/README.md#b), [c](../../wire/plug/README.md)
                and [d](https://redis.io/#d).
                """);
    }

    @Test
    void complainsOfARoomWithoutLaws() {
        small.write(STATEMENTS, "# 01 · Wire\n");
        assertThat(index().lawlessRooms()).containsExactly("Wire has no law in its README");
    }

    @Test
    void complainsOfAGap() {
        small.replace(STATEMENTS, "WIR-2", "WIR-3");
        assertThat(index().badNumbers()).containsExactly(STATEMENTS + ":6: WIR-3 where WIR-2 comes next");
    }

    @Test
    void lawsOfAFamilyMayBeginAtARoundTen() {
        small.replace(STATEMENTS, "WIR-2", "WIR-20");
        assertThat(index().badNumbers()).isEmpty();
    }

    @Test
    void complainsOfANumberUsedTwice() {
        small.replace(STATEMENTS, "WIR-2", "WIR-1");
        assertThat(index().badNumbers()).containsExactly(STATEMENTS + ":6: WIR-1 where WIR-2 comes next");
    }

    @Test
    void complainsOfALawThatOnlyAMethodWithoutTestCites() {
        small.replace(TESTS, "@Property @Law(\"WIR-2\")", "@Law(\"WIR-2\")");
        assertThat(index().unproven()).containsExactly(STATEMENTS + ":6: WIR-2 is proven by no @Law test");
    }

    @Test
    void complainsOfALawWithoutMutant() {
        small.replace(TESTS, "@Rejects(\"WIR-1\")", "@Rejects(\"WIR-2\")");
        assertThat(index().toothless()).containsExactly(STATEMENTS + ":5: WIR-1 rejects no mutant: no @Rejects test");
    }

    @Test
    void complainsOfAChapterWithoutALaw() {
        small.replace("docs/01-wire.md", " and WIR-2", "");
        assertThat(index().unexplained()).isEmpty();
        small.replace("docs/01-wire.md", "WIR-1", "");
        assertThat(index().unexplained()).containsExactly("the chapter of Wire shows none of its laws");
    }

    @Test
    void complainsOfALawThatIsOnlyMentionedInTheReadme() {
        small.replace("wire/README.md", "| WIR-2 |", "WIR-2");
        assertThat(index().unknown()).contains(STATEMENTS + ":6: there is no law WIR-2");
    }

    @Test
    void complainsOfLawsThatNobodyStated() {
        small.replace("wire/src/main/java/wire/Wire.java", "WIR-1", "WIR-8")
                .replace(TESTS, "@Law(\"WIR-1\")", "@Law(\"WRI-1\")");
        assertThat(index().unknown()).containsExactly(TESTS + ":4: there is no law 'WRI-1'",
                "wire/src/main/java/wire/Wire.java:3: there is no law WIR-8");
    }

    private LawIndex index() {
        return new LawIndex(small.repository());
    }
}
