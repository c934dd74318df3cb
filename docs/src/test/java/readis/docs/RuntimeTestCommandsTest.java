package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The command that tests a module of `runtime` also runs all the tests that `server` has in that module's packages.
class RuntimeTestCommandsTest {

    private static final String LIST = "runtime/server-tests.properties";

    private final Path repository = Repository.here().root();

    @Test
    void theListSelectsAllTestsOfEachModulesPackages() throws IOException {
        for (String module : modules()) {
            assertThat(omittedTests(repository, module)).as("the tests of %s that %s omits", module, LIST).isEmpty();
        }
    }

    /// The build ignores an unknown module, and a pattern that matches nothing.
    @Test
    void theListNamesOnlyModulesAndTestsThatExist() throws IOException {
        assertThat(list(repository).stringPropertyNames()).isNotEmpty().isSubsetOf(modules());
        List<String> tests = serverTests(repository);
        for (String module : modules()) {
            assertThat(patterns(repository, module)).as("the patterns of %s in %s that select no test", module, LIST)
                    .filteredOn(pattern -> tests.stream().noneMatch(test -> selects(pattern, test))).isEmpty();
        }
    }

    @Test
    void anOmittedTestIsReported(@TempDir Path root) throws IOException {
        SmallRepository small = SmallRepository.in(root)
                .write(LIST, "runtime/plug = readis.plug.*Properties, PinTest\n")
                .write("runtime/plug/src/main/java/readis/plug/Plug.java", "");
        for (String name : List.of("plug/FitProperties", "plug/PinTest", "plug/BentPinTest", "plug/Pins", "lamp/LampTest")) {
            small.write("server/src/test/java/readis/" + name + ".java", "");
        }
        assertThat(omittedTests(root, "runtime/plug")).containsExactly("readis.plug.BentPinTest");
    }

    private List<String> modules() {
        return Repository.filesUnder(repository.resolve("runtime"), "pom.xml").stream()
                .map(pom -> "runtime/" + pom.getParent().getFileName()).toList();
    }

    private static List<String> omittedTests(Path root, String module) throws IOException {
        List<String> patterns = patterns(root, module);
        List<String> packages =
                classesUnder(root.resolve(module + "/src/main/java")).map(RuntimeTestCommandsTest::packageOf).toList();
        return serverTests(root).stream().filter(test -> packages.contains(packageOf(test)))
                .filter(test -> patterns.stream().noneMatch(pattern -> selects(pattern, test))).toList();
    }

    private static List<String> patterns(Path root, String module) throws IOException {
        return Stream.ofNullable(list(root).getProperty(module))
                .flatMap(value -> Stream.of(value.split(", *", -1))).toList();
    }

    private static Properties list(Path root) throws IOException {
        Properties list = new Properties();
        list.load(new StringReader(Repository.read(root.resolve(LIST))));
        return list;
    }

    private static List<String> serverTests(Path root) {
        return classesUnder(root.resolve("server/src/test/java"))
                .filter(name -> name.endsWith("Test") || name.endsWith("Properties")).toList();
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
