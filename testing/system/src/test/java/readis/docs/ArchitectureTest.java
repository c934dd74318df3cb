package readis.docs;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.docs.samples.Breaks;
import readis.storage.Keyspace;

/// The rooms obey the rules of [Architecture], and each rule is seen to fail on a class that breaks it.
class ArchitectureTest {

    private static final JavaClasses SAMPLES =
            new ClassFileImporter().importPackages(Breaks.class.getPackageName());

    private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?(<artifactId>.*?</artifactId>)");

    private final Repository repository = Repository.here();

    @Test
    void everyRoomHasItsFloor() {
        assertThat(Architecture.FLOORS).extracting(Architecture.Floor::folder)
                .containsExactlyElementsOf(repository.rooms().stream()
                        .map(room -> room.folder().getFileName().toString()).toList());
    }

    @TestFactory
    Stream<DynamicTest> theHouseObeys() {
        List<Path> folders = repository.rooms().stream().flatMap(room -> room.modules().stream())
                .map(module -> module.resolve("target/classes")).toList();
        JavaClasses house = new ClassFileImporter().importPaths(folders);
        assertThat(house).hasSizeGreaterThan(50);
        return Architecture.rules().map(rule -> DynamicTest.dynamicTest(rule.getDescription(),
                () -> assertThat(complaints(rule, house)).isEmpty()));
    }

    @TestFactory
    Stream<DynamicTest> samplesAreRejected() {
        return SAMPLES.stream().filter(sample -> sample.isAnnotatedWith(Breaks.class)).map(sample ->
                DynamicTest.dynamicTest(sample.getSimpleName(), () -> {
                    String broken = sample.getAnnotationOfType(Breaks.class).value();
                    assertThat(complaints(ruleNamed(broken), SAMPLES))
                            .as("what breaks '%s'", broken).anyMatch(complaint -> complaint.contains(sample.getName()));
                }));
    }

    @Test
    void everyRuleHasASampleThatBreaksIt() {
        List<String> broken = SAMPLES.stream()
                .filter(sample -> sample.isAnnotatedWith(Breaks.class))
                .map(sample -> sample.getAnnotationOfType(Breaks.class).value()).toList();
        assertThat(Architecture.rules().map(ArchRule::getDescription)
                .filter(rule -> !rule.endsWith("uses only the rooms below it"))).isSubsetOf(broken);
    }

    @Test
    void aRoomThatLooksUpwardsIsRejected() {
        JavaClasses upsideDown = new ClassFileImporter().importClasses(Keyspace.class);
        ArchRule protocolOnly = Architecture.rule(new Architecture.Floor("storage", "readis.storage", false));
        assertThat(complaints(protocolOnly, upsideDown)).isNotEmpty();
    }

    @Test
    void thePackagesOfTheReportToolKeepTheirOrder() {
        JavaClasses report = new ClassFileImporter().importPath(repository.root().resolve("tools/report/target/classes"));
        layeredArchitecture().consideringOnlyDependenciesInLayers().ensureAllClassesAreContainedInArchitecture()
                .layer("cards").definedBy("readis.report")
                .layer("sandbox").definedBy("readis.report.sandbox")
                .layer("platform").definedBy("readis.report.platform")
                .layer("run").definedBy("readis.report.run")
                .whereLayer("sandbox").mayNotBeAccessedByAnyLayer()
                .whereLayer("platform").mayOnlyBeAccessedByLayers("run")
                .whereLayer("run").mayNotBeAccessedByAnyLayer()
                .check(report);
    }

    @ParameterizedTest
    @CsvSource({"server, false", "client-cli, false", "testing/core, false", "testing/junit, false",
        "testing/spring-boot, false", "exercises/kit, true"})
    void theServerTheClientAndTheTestLibraryNeedNoTool(String module, boolean needsTool) {
        List<String> needed = pomsNeededBy(module).stream().map(repository::name).toList();
        assertThat(needed.stream().anyMatch(pom -> pom.startsWith("tools/"))).as("a tool in %s", needed)
                .isEqualTo(needsTool);
    }

    /// Follows dependencies of every scope, as Maven's `-am` does. A pom's own artifact is the one indented by two spaces.
    private List<Path> pomsNeededBy(String module) {
        // The sample projects are named after libraries, such as jedis.
        List<Path> poms = Repository.filesUnder(repository.root(), "pom.xml").stream()
                .filter(pom -> !repository.name(pom).startsWith("testing/samples/")).toList();
        List<Path> needed = new ArrayList<>(List.of(repository.root().resolve(module).resolve("pom.xml")));
        for (int i = 0; i < needed.size(); i++) {
            DEPENDENCY.matcher(Repository.read(needed.get(i))).results()
                    .flatMap(found -> poms.stream().filter(pom -> Repository.read(pom).contains("\n  " + found.group(1))))
                    .filter(pom -> !needed.contains(pom)).forEach(needed::add);
        }
        return needed;
    }

    private static ArchRule ruleNamed(String description) {
        return Architecture.rules().filter(rule -> rule.getDescription().equals(description)).findFirst()
                .orElseThrow(() -> new AssertionError("no such rule: " + description));
    }

    private static List<String> complaints(ArchRule rule, JavaClasses classes) {
        EvaluationResult result = rule.allowEmptyShould(true).evaluate(classes);
        return result.getFailureReport().getDetails();
    }
}
