package readis.server.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the stages from the book's pages, which the build copies into this module's jar. The index page gives their order
/// and the classes to read.
final class Catalog {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[(\\w+) ([^]]+)]\\(\\.\\./stages/([\\w-]+)\\.md#.*");
    private static final Pattern CODE = Pattern.compile("\\[`([^`]+)`]\\(\\.\\./\\.\\./([^)]+)\\)");

    private Catalog() {
    }

    static List<Stage> stages() {
        Map<String, String> pages = new HashMap<>();
        return ROW.matcher(resource("course/codecrafters.md")).results()
                .map(row -> stage(row, pages.computeIfAbsent("stages/" + row.group(3) + ".md", Catalog::resource))).toList();
    }

    private static Stage stage(MatchResult row, String page) {
        String heading = row.group(1) + " " + row.group(2) + "\n";
        List<String> sections = List.of(page.split("(?m)^## "));
        String section = sections.stream().filter(text -> text.startsWith(heading)).findFirst()
                .orElseThrow(() -> new IllegalStateException(row.group(3) + ".md has no section " + heading));
        List<String> code = CODE.matcher(row.group()).results().map(link -> link.group(1) + " in " + link.group(2)).toList();
        Stage.Track track = new Stage.Track(row.group(3), sections.getFirst());
        return new Stage(row.group(1), row.group(2), track, section.substring(heading.length()), code);
    }

    static String resource(String name) {
        try (InputStream input = Catalog.class.getResourceAsStream(name)) {
            if (input == null) {
                throw new IllegalStateException("the checker was built without " + name);
            }
            return new String(input.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
