package readis.server.info;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import readis.observability.LatencyMonitor;
import readis.protocol.command.Subsystem;

/// Reports garbage collection pauses to the latency monitor as the event `gc-pause`.
///
/// Each tick polls every collector's last run, so earlier runs between two ticks are missed.
public final class CollectorPauses implements Subsystem {

    private final LatencyMonitor latency;
    private final List<GarbageCollectorMXBean> collectors =
            ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class);
    private final Map<GarbageCollectorMXBean, Long> lastSeen = new HashMap<>();

    public CollectorPauses(LatencyMonitor latency) {
        this.latency = latency;
    }

    @Override
    public void tick() {
        if (latency.isOn()) {
            collectors.forEach(this::look);
        }
    }

    private void look(GarbageCollectorMXBean collector) {
        GcInfo last = collector.getLastGcInfo();
        if (last != null && !Long.valueOf(last.getId()).equals(lastSeen.put(collector, last.getId()))) {
            latency.add("gc-pause", TimeUnit.MILLISECONDS.toNanos(last.getDuration()));
        }
    }
}
