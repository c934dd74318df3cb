package readis.kit;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;

/// How long tests may run. CPU time decides, so a busy machine costs no points. The wall clock only ends tests that wait
/// for ever.
record TimeLimit(Duration cpu, Duration wallClock) {

    /// The environment variable that multiplies all limits, for slow processors.
    private static final String PATIENCE = "READIS_GRADE_PATIENCE";
    private static final int WALL_CLOCK_FACTOR = 20;
    private static final int REPLY_SECONDS = 10;

    static TimeLimit ofCpuSeconds(int seconds) {
        String patience = System.getenv().getOrDefault(PATIENCE, "1");
        if (!patience.matches("\\d{1,4}")) {
            throw new KitException("%s must be a whole number such as 2, not '%s'".formatted(PATIENCE, patience));
        }
        Duration cpu = Duration.ofSeconds(seconds).multipliedBy(Math.max(1, Integer.parseInt(patience)));
        return new TimeLimit(cpu, cpu.multipliedBy(WALL_CLOCK_FACTOR));
    }

    /// How long a test waits for one reply of a server. Wrong solutions often never reply, so it is short unless the machine
    /// is overloaded.
    static Duration forReply() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        long overload = (long) (system.getSystemLoadAverage() / system.getAvailableProcessors() / 2);
        return ofCpuSeconds(REPLY_SECONDS).cpu().multipliedBy(Math.max(1, overload));
    }
}
