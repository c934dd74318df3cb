package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmMetricsTest {

    private final JvmMetrics metrics = new JvmMetrics(false);

    @Test
    void itDescribesThisProcess() {
        assertThat(metrics.pid()).isEqualTo(ProcessHandle.current().pid());
        assertThat(metrics.platform().os()).startsWith(System.getProperty("os.name")).doesNotContain("amd64");
        assertThat(metrics.platform().multiplexing()).isIn("epoll", "kqueue", "poll", "wepoll");
        assertThat(metrics.systemMemory().orElseThrow()).isPositive();
    }

    @Test
    void eachMeasureOfMemoryIncludesThePreviousOne() {
        ProcessMetrics.Memory memory = metrics.memory();

        assertThat(memory.allocated()).isPositive().isLessThan(memory.active());
        assertThat(memory.active()).isLessThan(memory.reserved());
        assertThat(memory.resident()).isPositive();
    }

    @Test
    void anEighthOfTheHeapAndWhatIsUsedAreNotSpare() {
        long heap = Runtime.getRuntime().maxMemory();

        assertThat(metrics.heapLimit()).isEqualTo(heap);
        assertThat(metrics.spareHeap()).isPositive().isLessThan(heap - heap / 8);
    }

    @Test
    void theWholeHeapCountsOnlyWithCompressedReferences() {
        boolean areCompressed = Boolean.parseBoolean(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("UseCompressedOops").getValue());

        assertThat(metrics.countedHeap()).isEqualTo(areCompressed ? metrics.heapLimit() : metrics.heapLimit() / 3 * 2);
    }

    @Test
    void onlyAServerThatOwnsItsJvmControlsTheCollector() {
        assertThat(monitors(false)).containsExactly("ProcessReport", "CollectorPauses", "HeapGuard");
        assertThat(monitors(true)).containsExactly("ProcessReport", "CollectorPauses", "HeapGuard", "CollectorControl");
    }

    /// None of them runs, so they need no latency monitor.
    private static List<String> monitors(boolean ownsJvm) {
        return new JvmMetrics(ownsJvm).monitors(null, () -> 0, List.of()).stream()
                .map(monitor -> monitor.getClass().getSimpleName()).toList();
    }
}
