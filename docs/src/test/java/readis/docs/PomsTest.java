package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Rules for the poms that Maven does not check.
class PomsTest {

    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");
    private static final Pattern QUESTION = Pattern.compile("(?m)^\\| \\d\\d \\| \\[([\\w-]+)]\\S+ \\| (.*?) \\|");

    /// `runtime` is only a folder, and has no pom.
    @Test
    void aModulesDescriptionIsItsQuestionInTheReadme() {
        Path root = Repository.here().root();
        assertThat(QUESTION.matcher(Repository.read(root.resolve("README.md"))).results())
                .filteredOn(row -> !row.group(1).equals("runtime")).isNotEmpty()
                .allSatisfy(row -> assertThat(root.resolve(row.group(1)).resolve("pom.xml")).content()
                        .contains("<description>" + row.group(2) + "</description>"));
    }

    /// `mvn compile` works in a fresh clone. Running it would prove nothing once the launcher has installed the modules.
    @Test
    void noModuleNeedsATestJarToCompile() {
        Path root = Repository.here().root();
        List<String> testJars = MODULE.matcher(Repository.read(root.resolve("pom.xml"))).results()
                .map(found -> root.resolve(found.group(1))).filter(module -> Files.exists(module.resolve("src")))
                .flatMap(module -> DEPENDENCY.matcher(Repository.read(module.resolve("pom.xml"))).results()
                        .map(found -> root.relativize(module) + ": " + found.group()))
                .filter(dependency -> dependency.contains("test-jar") || dependency.contains("storage-fixtures")).toList();
        assertThat(testJars).isNotEmpty().allMatch(dependency -> dependency.matches("(?s).*<scope>(test|runtime)<.*"));
    }
}
