package readis.replication;

import java.util.List;
import java.util.stream.Stream;
import readis.protocol.command.Directive;

/// The settings of replication, by their names in `redis.conf`.
///
/// @param user the user as which a replica authenticates; empty for `default`
/// @param password that user's password; empty if none is needed
/// @param announcedHost the host that a replica announces; empty for its peer address
/// @param announcedPort the port that it announces; 0 for its listening port
/// @param timeout the seconds of silence after which a link is closed
/// @param backlogSize the bytes of the stream kept for partial resyncs
/// @param backlogSeconds how long the backlog outlives the last replica; 0 for ever
/// @param pingSeconds the interval between the master's PINGs
/// @param isDiskless whether snapshots go straight to the replicas' sockets, not through a file
/// @param disklessDelay the seconds that a diskless sync waits for more replicas to share it
/// @param disklessMaxReplicas the number of waiting replicas that ends this delay; 0 for no limit
/// @param minReplicas the number of good replicas that writes require; 0 disables the check
/// @param maxLag the largest lag of a good replica, in seconds; 0 disables the check
/// @param assumesFieldTtls whether replicas of unknown version may receive hash field TTLs
record ReplicationSettings(Directive<String> user, Directive<String> password, Directive<String> announcedHost,
        Directive<Long> announcedPort, Directive<Long> timeout, Directive<Long> backlogSize, Directive<Long> backlogSeconds,
        Directive<Long> pingSeconds, Directive<Boolean> isDiskless, Directive<Long> disklessDelay,
        Directive<Long> disklessMaxReplicas, Directive<Long> minReplicas, Directive<Long> maxLag,
        Directive<Boolean> assumesFieldTtls) {

    private static final long MEGABYTE = 1 << 20;

    static ReplicationSettings defaults() {
        return new ReplicationSettings(
                Directive.text("masteruser", "").absentWhenEmpty(),
                Directive.text("masterauth", "").absentWhenEmpty(),
                Directive.text("replica-announce-ip", "").formerly("slave-announce-ip").absentWhenEmpty(),
                Directive.integer("replica-announce-port", 0, 0, 65_535).formerly("slave-announce-port"),
                Directive.integer("repl-timeout", 60, 1, Integer.MAX_VALUE),
                Directive.memory("repl-backlog-size", MEGABYTE, 1, Long.MAX_VALUE),
                Directive.integer("repl-backlog-ttl", 3600, 0, Long.MAX_VALUE),
                Directive.integer("repl-ping-replica-period", 10, 1, Integer.MAX_VALUE).formerly("repl-ping-slave-period"),
                Directive.yesOrNo("repl-diskless-sync", true),
                Directive.integer("repl-diskless-sync-delay", 5, 0, Integer.MAX_VALUE),
                Directive.integer("repl-diskless-sync-max-replicas", 0, 0, Integer.MAX_VALUE),
                Directive.integer("min-replicas-to-write", 0, 0, Integer.MAX_VALUE).formerly("min-slaves-to-write"),
                Directive.integer("min-replicas-max-lag", 10, 0, Integer.MAX_VALUE).formerly("min-slaves-max-lag"),
                Directive.yesOrNo("repl-assume-field-ttls", false));
    }

    long timeoutMillis() {
        return timeout.value() * 1000;
    }

    /// The largest lag of a good replica, in ms. Redis compares whole seconds.
    long maxLagMillis() {
        return maxLag.value() * 1000 + 999;
    }

    /// Whether clients may write only as long as there are enough replicas.
    boolean needsReplicas() {
        return minReplicas.value() > 0 && maxLag.value() > 0;
    }

    List<Directive<?>> directives() {
        return Stream.<Directive<?>>of(user, password, announcedHost, announcedPort, timeout, backlogSize, backlogSeconds,
                pingSeconds, isDiskless, disklessDelay, disklessMaxReplicas, minReplicas, maxLag, assumesFieldTtls)
                .toList();
    }
}
