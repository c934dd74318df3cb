package readis.site.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutdatedTest {

    @Test
    void usage(@TempDir Path main, @TempDir Path tests) throws IOException {
        Path user = oldSource(main, "Payload", "class Payload { int most = Line.LONGEST; }");
        oldSource(main, "Bytes", "class Bytes { }");
        oldSource(main, "package-info", "");
        oldSource(tests, "NotOnTheClassPath", "class NotOnTheClassPath { }");
        Path edited = oldSource(main, "Line", "class Line {;}");
        BuiltSources built = new BuiltSources(List.of("3713078196 15 protocol/Bytes.java",
                "4175685628 42 protocol/Payload.java", "3197234047 14 protocol/Line.java"));
        Outdated outdated = Outdated.in(List.of(main, tests), built::contains);
        assertThat(outdated.edited()).containsExactly(edited);
        assertThat(outdated.folders()).containsExactly(tests);
        assertThat(outdated.affected()).containsExactlyInAnyOrder(edited, user);
    }

    @Test
    void aConstantIsFollowedThroughOtherConstants(@TempDir Path main) throws IOException {
        Path edited = oldSource(main, "Line", "class Line { }");
        Path between = oldSource(main, "Payload", "class Payload { static final int MOST = Line.LONGEST; }");
        Path last = oldSource(main, "Bytes", "class Bytes { int size = Payload.MOST; }");
        oldSource(main, "Reply", "class Reply { Bytes text; }");
        assertThat(Outdated.in(List.of(main), file -> !file.equals(edited)).affected())
                .containsExactlyInAnyOrder(edited, between, last);
    }

    private static Path oldSource(Path folder, String name, String text) throws IOException {
        Path file = Files.createDirectories(folder.resolve("readis/protocol")).resolve(name + ".java");
        return Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(0));
    }
}
