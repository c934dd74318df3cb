package readis.server.info;

import java.util.List;
import java.util.Map;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;

/// INFO fields of mechanisms that a JVM has no use for, such as `fork` and defragmentation. Their true value is 0, and
/// monitoring tools ask for them.
public final class UnusedMechanismsReport implements Subsystem {

    private static final Map<String, List<String>> FIELDS = Map.of(
            "Memory", List.of("active_defrag_running", "lazyfree_pending_objects", "lazyfreed_objects"),
            "Persistence", List.of("current_cow_peak", "current_cow_size", "current_cow_size_age", "rdb_last_cow_size",
                    "aof_last_cow_size", "module_fork_in_progress", "module_fork_last_cow_size"),
            "Stats", List.of("latest_fork_usec", "total_forks", "active_defrag_hits",
                    "active_defrag_misses", "active_defrag_key_hits", "active_defrag_key_misses",
                    "total_active_defrag_time", "current_active_defrag_time", "reply_buffer_shrinks",
                    "reply_buffer_expands"));

    @Override
    public void report(InfoPage page) {
        FIELDS.forEach((section, names) -> names.forEach(name -> page.add(section, name, 0)));
    }
}
