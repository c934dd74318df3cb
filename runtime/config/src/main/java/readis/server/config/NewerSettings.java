package readis.server.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.command.Directive;

/// The settings that Redis 8 and Valkey have added or renamed, so that their configuration files load.
final class NewerSettings {

    /// Valkey's names for settings of Redis. Its CONFIG REWRITE writes these.
    static final Map<String, String> ALIASES = Map.of(
            "primaryauth", "masterauth",
            "primaryuser", "masteruser",
            "commandlog-execution-slower-than", "slowlog-log-slower-than",
            "commandlog-slow-execution-max-len", "slowlog-max-len");

    /// Settings that Readis lacks, with their defaults. A line that only restates the default is accepted.
    private static final Map<String, String> DEFAULTS = Stream.of("""
            active-defrag-cycle-us=500 aof-load-corrupt-tail-max-size=0 array-slice-size=4096 array-sparse-kmax=10
            array-sparse-kmin=5 availability-zone= cluster-announce-client-ipv4= cluster-announce-client-ipv6=
            cluster-announce-client-port=0 cluster-announce-client-tls-port=0 cluster-blacklist-ttl=60
            cluster-compatibility-sample-ratio=0 cluster-config-save-behavior=sync cluster-manual-failover-timeout=5000
            cluster-message-gossip-perc=10 cluster-slot-migration-handoff-max-lag-bytes=1mb
            cluster-slot-migration-log-max-len=1000 cluster-slot-migration-max-archived-tasks=32
            cluster-slot-migration-sync-buffer-drain-timeout=60000 cluster-slot-migration-write-pause-timeout=10000
            cluster-slot-stats-enabled=no commandlog-large-reply-max-len=128 commandlog-large-request-max-len=128
            commandlog-reply-larger-than=1048576 commandlog-request-larger-than=1048576 debug-context=
            dual-channel-replication-enabled=no enable-debug-assert=no extended-redis-compatibility=no hash-seed=
            hide-user-data-from-log=no import-mode=no io-threads-always-active=no key-memory-histograms=no
            lazyexpire-nested-arbitrary-keys=yes log-format=legacy log-timestamp-format=legacy lookahead=16
            max-new-connections-per-cycle=10 max-new-tls-connections-per-cycle=1 min-io-threads-avoid-copy-reply=7
            min-string-size-avoid-copy-reply-threaded=65536 min-string-size-avoid-copy-reply=16384 mptcp=no
            prefetch-batch-max-size=16 rdb-version-check=strict rdma-bind= rdma-completion-vector=-1 rdma-port=0
            rdma-rx-size=1048576 repl-mptcp=no repl-rdb-channel=yes replica-full-sync-buffer-limit=0
            slot-migration-max-failover-repl-bytes=0 slowlog-entry-max-argc=32 slowlog-entry-max-string-len=128
            stream-idmp-duration=100 stream-idmp-maxsize=100 tls-auth-clients-user=off tls-auto-reload-interval=0
            unixsocketgroup= vset-force-single-threaded-execution=no
            """.strip().split("\\s+", -1)).map(setting -> setting.split("=", 2))
            .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> parts[1]));

    private NewerSettings() {
    }

    /// Redis's name for a setting, in lower case.
    static String canonical(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return ALIASES.getOrDefault(lowerCase, lowerCase);
    }

    /// The one value that is accepted for `name`, if that is a newer setting that Readis lacks.
    static Optional<String> acceptedValue(String name) {
        return Optional.ofNullable(DEFAULTS.get(name));
    }

    /// `valkey-cli --cluster` reads this setting before it moves a slot.
    static Directive<?> clusterDatabases() {
        return Directive.only("cluster-databases", "1", "a cluster has only database 0").immutable().hidden();
    }
}
