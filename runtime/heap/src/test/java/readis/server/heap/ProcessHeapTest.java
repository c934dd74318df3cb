package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.build.Processes;

/// [OldGeneration] on a real G1 heap, in a JVM of its own.
class ProcessHeapTest {

    /// Has a large old generation but reports no data, and prints whether a collection was requested.
    static final class Child {

        static void main() {
            byte[] old = new byte[48 << 20];
            OldGeneration generation = OldGeneration.ofProcess();
            long before = collections();

            generation.tick(0);

            if (Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> thread.getName().equals("collector"))) {
                await(Duration.ofSeconds(20), () -> "a collection has run", () -> collections() > before);
                System.out.print("collected " + (old.length >> 20) + " MB");
            } else {
                System.out.print("left alone " + (old.length >> 20) + " MB");
            }
        }

        private static long collections() {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
        }
    }

    @ParameterizedTest
    @CsvSource({"+, collected 48 MB", "-, left alone 48 MB"})
    void aCycleIsRequestedOnlyIfItIsConcurrent(String sign, String outcome) throws IOException {
        ProcessBuilder child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Xms256m", "-Xmx256m", "-XX:+UseG1GC",
                "-XX:" + sign + "ExplicitGCInvokesConcurrent", "-cp", System.getProperty("java.class.path"),
                Child.class.getName());

        assertThat(Processes.run(child).output()).isEqualTo(outcome);
    }
}
