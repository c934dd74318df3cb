package readis.server.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AofRepairTest {

    private static final String INCR = "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";
    private static final String TRANSACTION = "*1\r\n$5\r\nMULTI\r\n" + INCR + "*1\r\n$4\r\nEXEC\r\n";

    @TempDir
    private Path folder;

    @Test
    void aTransactionTornAtAnyByteIsRemovedAndBackedUp() throws IOException {
        for (int length = 1; length < TRANSACTION.length(); length++) {
            String torn = INCR + TRANSACTION.substring(0, length);
            Path file = Files.writeString(folder.resolve(length + ".aof"), torn);
            assertThat(repair(file, "y\n")).isTrue();
            assertThat(Files.readString(file)).isEqualTo(INCR);
            assertThat(Files.readString(folder.resolve(length + ".aof.backup"))).isEqualTo(torn);
        }
    }

    @Test
    void nothingChangesWithoutConfirmation() throws IOException {
        Path file = Files.writeString(folder.resolve("a.aof"), INCR + "*2");
        for (String answer : List.of("", "\n", "n\n")) {
            assertThat(repair(file, answer)).isFalse();
            assertThat(Files.readString(file)).isEqualTo(INCR + "*2");
        }
    }

    private static boolean repair(Path file, String answer) throws IOException {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
        return new AofRepair(file, discarded, new ByteArrayInputStream(answer.getBytes())).run();
    }
}
