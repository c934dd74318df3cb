package readis.server.process;

import java.util.List;
import java.util.Locale;

/// What kind of server this is (Redis: `sentinel_mode`).
public enum ServerMode {
    /// A master or replica outside a cluster.
    STANDALONE,
    /// A node of a cluster.
    CLUSTER,
    /// Monitors other servers and stores no data.
    SENTINEL;

    private static final List<String> SECTIONS = List.of("Server", "Clients", "Memory", "Persistence", "Stats",
            "Replication", "CPU", "Modules", "Commandstats", "Errorstats", "Latencystats", "Cluster", "Keyspace", "Debug");
    private static final List<String> SECTIONS_OF_SENTINEL = List.of("Server", "Clients", "CPU", "Stats", "Sentinel");

    /// The sections of INFO, in their order.
    public List<String> infoSections() {
        return this == SENTINEL ? SECTIONS_OF_SENTINEL : SECTIONS;
    }

    /// The name in INFO and HELLO.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
