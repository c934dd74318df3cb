package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import readis.docs.Page.Heading;

/// Whatever a page names and links in one, as ``[`Dict.rehash`](../storage/.../Dict.java)``, is declared in that file.
class SourceMapTest {

    private static final Pattern NAMED = Pattern.compile("\\[`([A-Z][\\w.]*)(?:\\([^`]*\\))?`]\\(([^)]+\\.java)\\)");

    private record Named(String name, Path file) {
    }

    private final Repository repository = Repository.here();

    @TestFactory
    Stream<DynamicTest> namesStandInTheFilesTheyLinkTo() {
        return Stream.of("reference/redis-source-map.md", "reference/glossary.md", "course/codecrafters.md")
                .map(page -> DynamicTest.dynamicTest(page,
                        () -> assertThat(strangers(repository.docs().resolve(page))).isEmpty()));
    }

    @Test
    void aNameThatIsNotDeclaredThereIsFound(@TempDir Path folder) {
        SmallRepository small = SmallRepository.in(folder);
        small.write("wire/src/main/java/wire/Wire.java", "class Wire {\n    void end() {\n    }\n}\n");
        small.write("docs/a.md", "[`Wire.end`](../wire/src/main/java/wire/Wire.java) "
                + "[`Wire.begin`](../wire/src/main/java/wire/Wire.java)\n");
        assertThat(strangers(folder.resolve("docs/a.md"))).extracting(Named::name).containsExactly("Wire.begin");
    }

    private static List<Named> strangers(Path file) {
        List<Named> named = NAMED.matcher(Repository.read(file)).results()
                .map(found -> new Named(found.group(1), file.resolveSibling(found.group(2)).normalize())).toList();
        assertThat(named).isNotEmpty();
        Map<Path, Set<String>> declared = JavaFile.parse(named.stream().map(Named::file).distinct().toList()).stream()
                .collect(Collectors.toMap(JavaFile::path, SourceMapTest::names));
        return named.stream().filter(one -> !declared.get(one.file()).contains(one.name())).toList();
    }

    private static Set<String> names(JavaFile file) {
        return file.members().stream().map(JavaFile.Member::name).collect(Collectors.toSet());
    }

    /// Every room has its part of the map, in the order of the house.
    @Test
    void everyRoomIsOnTheMap() {
        List<String> titles = repository.rooms().stream().map(Repository.Room::title).toList();
        List<String> parts = Page.read(repository.docs().resolve("reference/redis-source-map.md")).headings().stream()
                .filter(heading -> heading.level() == 2).map(Heading::text)
                .map(text -> text.replaceAll(":.*", "")).filter(titles::contains).distinct().toList();
        assertThat(parts).isEqualTo(titles);
    }
}
