package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README of each module in `runtime` has a command for all the tests that `server` has in that module's packages.
class RuntimeTestCommandsTest {

    /// A command with further options, such as `-Pci`, does not count.
    private static final Pattern COMMAND = Pattern.compile("(?m)^ {4}\\./readis test server '?([\\w*.,]+)'?$");

    @Test
    void eachCommandSelectsAllTestsOfItsModulesPackages() {
        Path root = Repository.here().root();
        assertThat(Repository.filesUnder(root.resolve("runtime"), "pom.xml")).isNotEmpty()
                .allSatisfy(pom -> assertThat(omittedTests(root, pom.getParent()))
                        .as("the tests that the command in %s omits", pom.resolveSibling("README.md")).isEmpty());
    }

    @Test
    void anOmittedTestIsReported(@TempDir Path root) {
        SmallRepository small = SmallRepository.in(root)
                .write("runtime/plug/README.md", "    ./readis test server 'readis.plug.*Properties,PinTest'\n")
                .write("runtime/plug/src/main/java/readis/plug/Plug.java", "");
        for (String name : List.of("plug/FitProperties", "plug/PinTest", "plug/BentPinTest", "plug/Pins", "lamp/LampTest")) {
            small.write("server/src/test/java/readis/" + name + ".java", "");
        }
        assertThat(omittedTests(root, root.resolve("runtime/plug"))).containsExactly("readis.plug.BentPinTest");
    }

    private static List<String> omittedTests(Path root, Path module) {
        List<String> patterns = COMMAND.matcher(Repository.read(module.resolve("README.md"))).results()
                .flatMap(command -> Stream.of(command.group(1).split(",", -1))).toList();
        List<String> packages =
                classesUnder(module.resolve("src/main/java")).map(RuntimeTestCommandsTest::packageOf).toList();
        return classesUnder(root.resolve("server/src/test/java"))
                .filter(name -> name.endsWith("Test") || name.endsWith("Properties"))
                .filter(test -> packages.contains(packageOf(test)))
                .filter(test -> patterns.stream().noneMatch(pattern -> selects(pattern, test))).toList();
    }

    private static Stream<String> classesUnder(Path sources) {
        return Repository.filesUnder(sources, ".java").stream()
                .map(file -> sources.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", "."));
    }

    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.'));
    }

    /// As in Maven's `-Dtest`, a pattern may omit the package, and `*` stays within one name.
    private static boolean selects(String pattern, String className) {
        return className.matches("(.*\\.)?" + pattern.replace(".", "\\.").replace("*", "\\w*"));
    }
}
