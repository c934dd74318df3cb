package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {

    @Test
    void usage() {
        assertThat(output()).isEqualTo("\r\033[K2,000 keys\r" + "\r\033[K" + "result\n");
    }

    private static String output() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes);
        AtomicLong nanoTime = new AtomicLong();
        try (Progress progress = new Progress(new Screen(both, both), true, nanoTime::get)) {
            progress.update("%,d keys", 1000);
            nanoTime.set(1_000_000_000);
            progress.update("%,d keys", 2000);
            progress.update("%,d keys", 3000);
            progress.showLine("result");
        }
        return bytes.toString();
    }
}
