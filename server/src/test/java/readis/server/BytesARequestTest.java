package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.build.Processes;
import readis.server.BytesARequest.Row;

/// No command allocates more than the table allows. `-Dregenerate=true` rewrites the table.
@Tag("ci")
class BytesARequestTest {

    private static final Path TABLE = Path.of("src/test/resources/bytes-a-request.txt");
    private static final double TOLERANCE = 1.1;
    private static final long ROUNDING = 64;

    @Test
    void noCommandAllocatesMoreThanTheTableSays() throws IOException {
        List<Row> measured = measured();
        if (Boolean.getBoolean("regenerate")) {
            Files.write(TABLE, Stream.concat(Files.readAllLines(TABLE).stream().filter(line -> line.startsWith("#")),
                    measured.stream().map(Row::toString)).toList());
        }
        List<Row> table = Row.read(TABLE);
        assertThat(measured).extracting(Row::line).isEqualTo(table.stream().map(Row::line).toList());
        for (int i = 0; i < table.size(); i++) {
            assertThat((double) measured.get(i).bytes()).as(table.get(i).line())
                    .isLessThanOrEqualTo(table.get(i).bytes() * TOLERANCE + ROUNDING);
        }
    }

    private static List<Row> measured() throws IOException {
        ProcessBuilder java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xint",
                "-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), BytesARequest.class.getName(), TABLE.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        return Processes.run(Duration.ofMinutes(30), java).output().lines().map(Row::of).toList();
    }
}
