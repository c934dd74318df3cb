package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.docs.Differences.Difference;
import readis.protocol.Request;

/// The list of differences is read, and nothing stands in it that no test looks at.
class DifferencesTest {

    private static final List<String> NEED_ANOTHER_PLATFORM = List.of("terminal-charset", "script-arm");

    private final Repository repository = Repository.here();
    private final Differences differences = Differences.read(repository);
    private final List<Path> sources = Repository.filesUnder(repository.root(), ".java");

    @Test
    void usage() {
        Difference hello = differences.named("hello-version");
        assertThat(hello.readis()).isEqualTo("7.2.4");
        assertThat(differences.fieldsIn(Request.of("hello", "3"))).containsExactly("version");
        assertThat(differences.fieldsIn(Request.of("GET", "k"))).isEmpty();
    }

    /// A test in `testing/system` reads its row, so that a row that goes away fails it; a test of a room below cannot.
    @Test
    void everyDifferenceIsLookedAtByItsTest() {
        assertThat(differences.all()).isNotEmpty().allSatisfy(difference -> {
            if (difference.seenIn().size() == 1) {
                Path test = testNamed(difference.seenIn().getFirst());
                assertThat(!test.startsWith(repository.root().resolve("testing/system"))
                        || Repository.read(test).contains("named(\"" + difference.id() + "\")")).isTrue();
            } else {
                assertThat(difference.seenIn()).hasSize(NEED_ANOTHER_PLATFORM.contains(difference.id()) ? 0 : 2);
            }
        });
    }

    private Path testNamed(String name) {
        return sources.stream().filter(file -> file.endsWith(name + ".java")).findFirst()
                .orElseThrow(() -> new AssertionError("there is no test " + name));
    }

    @Test
    void idsAreUsedOnce() {
        assertThat(differences.all()).extracting(Difference::id).doesNotHaveDuplicates();
    }

    @Test
    void anUnknownDifferenceIsRefused() {
        assertThatThrownBy(() -> differences.named("weather")).hasMessage("docs/manual/differences.md has no row `weather`");
    }

    @Test
    void aRowWithoutAReasonIsRefused(@TempDir Path folder) {
        SmallRepository small = SmallRepository.in(folder)
                .write("docs/manual/differences.md", "| `a` | b | c | d | `E` |\n");
        assertThatThrownBy(() -> Differences.read(small.repository())).isInstanceOf(IllegalArgumentException.class);
    }
}
