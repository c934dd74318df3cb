package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import readis.kit.Layout.Clutter;
import readis.kit.Layout.Spot;
import readis.report.Student;

/// The rule of [Places], on generated repositories. Files are parsed, but nothing is compiled or run.
@Tag("ci")
class PlacesProperties {

    /// How a repository reaches the grader: by `--week`, or as a folder or zip by `--submission` and `--class`.
    enum Route { WEEK, FOLDER, ZIP }

    @Provide
    Arbitrary<Layout> layouts() {
        Arbitrary<Boolean> either = Arbitraries.of(false, true);
        Arbitrary<Spot> spots = Arbitraries.of(Spot.class);
        return Combinators.combine(either, either, Arbitraries.of(0, 1, 2, 3, 4).flatMap(size -> spots.set().ofSize(size)),
                Arbitraries.of(Clutter.class).set().ofMaxSize(8)).as(Layout::new);
    }

    @Property(tries = 150)
    void theFirstPlaceWithAChangedVersionIsGradedWhateverTheClutter(@ForAll("layouts") Layout layout, @ForAll Route route)
            throws Exception {
        Path root = Files.createTempDirectory("places");
        try {
            ToyCourse toy = layout.course(root.resolve("course"));
            Path repository = root.resolve("ada");
            Layout.write(layout.files(toy), repository);
            check(layout, toy.grading().intake(root.resolve("work")), switch (route) {
                case WEEK -> new WeekExercise(toy.grading(), repository, root.resolve("cards")).student();
                case FOLDER -> Student.of(repository);
                case ZIP -> Student.of(zip(repository));
            });
        } finally {
            Sources.delete(root);
        }
        Statistics.collect(layout.versions().isEmpty() ? "untouched" : layout.first().size() > 1 ? "tie"
                : layout.versions().size() > 1 ? "outranks another" : "one version");
        Statistics.coverage(coverage -> List.of("untouched", "tie", "outranks another", "one version")
                .forEach(kind -> coverage.check(kind).count(count -> count >= 5)));
    }

    private static void check(Layout layout, Intake intake, Student student) throws Intake.Rejected {
        List<Spot> first = layout.first();
        if (first.size() > 1) {
            assertThatThrownBy(() -> intake.accept(student)).hasMessageContaining("different versions of toy.Counter")
                    .hasMessageContainingAll(first.stream().map(Spot::file).toArray(String[]::new));
            return;
        }
        Submission submission = intake.accept(student);
        assertThat(intake.wrongPackages()).isEmpty();
        if (first.isEmpty()) {
            assertThat(intake.isUntouched() && !intake.mayHaveSkippedWork()).as("not begun").isTrue();
            return;
        }
        Map<String, String> graded = submission.sources().stream()
                .collect(Collectors.toMap(file -> file.getFileName().toString(), Sources::read));
        assertThat(graded).isEqualTo(first.getFirst().solution());
        layout.versions().stream().filter(spot -> !first.contains(spot) && !spot.isZipped()).forEach(spot ->
                assertThat(String.join("\n", intake.notes()).replace("ada.zip/", "")).contains(" " + spot.file()));
    }

    /// For these patterns, Java's globs mean the same as GitHub's.
    @Property
    void aPushToAnyPlaceStartsBothWorkflows(@ForAll Spot spot) {
        Path pushed = Path.of(Layout.onDisk(spot.file()));
        for (String folder : List.of(".github/workflows", "exercises/kit/src/main/resources/readis/kit")) {
            String paths = Sources.read(Course.here().root().resolve(folder).resolve("grade.yml")).lines()
                    .filter(line -> line.strip().startsWith("paths:")).findFirst().orElseThrow();
            assertThat(Pattern.compile("'(.*?)'").matcher(paths).results().map(glob -> "glob:" + glob.group(1)))
                    .anyMatch(glob -> FileSystems.getDefault().getPathMatcher(glob).matches(pushed));
        }
    }

    private static Path zip(Path folder) throws IOException {
        Path path = folder.resolveSibling("ada.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(path))) {
            for (Path file : Sources.below(folder, "").stream().filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        return path;
    }
}
