package readis.server.process;

import java.util.List;
import java.util.Locale;

/// What kind of server this is (Redis: `sentinel_mode`).
public enum ServerMode {
    /// By itself, or with replicas.
    STANDALONE,
    /// A node of a cluster.
    CLUSTER,
    /// It watches others, and has no data.
    SENTINEL;

    private static final List<String> SECTIONS = List.of("Server", "Clients", "Memory", "Persistence", "Stats",
            "Replication", "CPU", "Modules", "Commandstats", "Errorstats", "Latencystats", "Cluster", "Keyspace", "Debug");
    private static final List<String> SECTIONS_OF_SENTINEL = List.of("Server", "Clients", "CPU", "Stats", "Sentinel");

    /// The sections of INFO, in their order.
    public List<String> infoSections() {
        return this == SENTINEL ? SECTIONS_OF_SENTINEL : SECTIONS;
    }

    /// Whether no server has this section by itself.
    public static boolean isOfModule(String section) {
        return !SECTIONS.contains(section) && !SECTIONS_OF_SENTINEL.contains(section);
    }

    /// The word that INFO and HELLO have for it.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
