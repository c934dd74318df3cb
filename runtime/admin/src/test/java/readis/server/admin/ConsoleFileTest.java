package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConsoleFileTest {

    private static final Path FOLDER = Path.of("src/main/resources/readis/server/admin/console");
    private static final Map<String, String> TYPES =
            Map.of("js", "text/javascript", "html", "text/html", "css", "text/css", "svg", "image/svg+xml");

    /// A hidden file, such as the Finder's `.DS_Store`, is no part of the console.
    @Test
    void everyFileOfTheConsoleIsServedWithItsType() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.filter(path -> !path.getFileName().toString().startsWith(".")).toList()) {
                String name = file.getFileName().toString();
                ConsoleFile served = ConsoleFile.at("/" + name).orElseThrow();

                assertThat(served.type()).as(name).startsWith(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
                assertThat(file).hasBinaryContent(served.content());
            }
        }
    }

    @Test
    void theRootIsTheIndexAndNoOtherFileIsReachable() {
        assertThat(FOLDER.resolve("index.html")).hasBinaryContent(ConsoleFile.at("/").orElseThrow().content());
        assertThat(ConsoleFile.at("/../Json.class")).isEmpty();
    }
}
