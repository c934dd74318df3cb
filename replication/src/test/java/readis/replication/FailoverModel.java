package readis.replication;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// One server's role, as FAILOVER and REPLICAOF change it (Redis: `failoverCommand`, `updateFailoverStatus`).
///
/// Addresses are written as in the commands: `host1 7001`. Replies are in the form of [readis.protocol.ReplyText].
final class FailoverModel {

    /// The options of FAILOVER, with the timeout in ms.
    record Options(Optional<String> target, Optional<Integer> timeout, boolean isForced) {
        @Override
        public String toString() {
            return "FAILOVER" + target.map(" TO "::concat).orElse("") + (isForced ? " FORCE" : "")
                    + timeout.map(millis -> " TIMEOUT " + millis).orElse("");
        }
    }

    /// The replica that is attached with the others, but never gets its snapshot.
    static final String SYNCING_REPLICA = "host3 7003";

    /// The offset that each online replica has acknowledged.
    final Map<String, Long> acks = new TreeMap<>();
    long offset;
    Optional<String> master = Optional.empty();
    /// The state of the link to the master, as in ROLE.
    String link = "";
    /// The running failover. It waits for a replica while this server is a master, and then for that replica's answer.
    Optional<Options> failover = Optional.empty();
    private long millisWaited;

    String failOver(Options options) {
        if (options.timeout().orElse(1) <= 0) {
            return "ERR FAILOVER timeout must be greater than 0";
        }
        if (failover.isPresent()) {
            return "ERR FAILOVER already in progress.";
        }
        if (master.isPresent()) {
            return "ERR FAILOVER is not valid when server is a replica.";
        }
        if (acks.isEmpty()) {
            return "ERR FAILOVER requires connected replicas.";
        }
        if (options.isForced() && (options.target().isEmpty() || options.timeout().isEmpty())) {
            return "ERR FAILOVER with force option requires both a timeout and target HOST and IP.";
        }
        if (options.target().isPresent() && !acks.containsKey(options.target().get())) {
            return options.target().get().equals(SYNCING_REPLICA) ? "ERR FAILOVER target replica is not online."
                    : "ERR FAILOVER target HOST and PORT is not a replica.";
        }
        failover = Optional.of(options);
        millisWaited = 0;
        return "OK";
    }

    String abort() {
        if (failover.isEmpty()) {
            return "ERR No failover in progress.";
        }
        failover = Optional.empty();
        follow(Optional.empty());
        return "OK";
    }

    /// REPLICAOF, where an empty address is NO ONE.
    String replicaOf(Optional<String> address) {
        if (failover.isPresent()) {
            return "ERR REPLICAOF not allowed while failing over.";
        }
        if (address.isPresent() && address.equals(master)) {
            return "OK Already connected to specified master";
        }
        follow(address);
        return "OK";
    }

    /// A promotion disconnects the replicas, which must learn the new replication ID.
    private void follow(Optional<String> address) {
        if (master.isPresent() && address.isEmpty()) {
            acks.clear();
        }
        master = address;
        link = address.isPresent() ? "connecting" : "";
    }

    void masterAcceptsPsync(boolean isPartial) {
        link = isPartial ? "connected" : "sync";
        failover = Optional.empty();
    }

    void masterRefusesPsync() {
        link = "connect";
        if (failover.isPresent()) {
            abort();
        }
    }

    /// Lets time pass, and then ends the wait of a failover if a replica has caught up or the timeout is over.
    void pass(long millis) {
        millisWaited += millis;
        if (failover.isEmpty() || master.isPresent()) {
            return;
        }
        Options options = failover.get();
        if (millisWaited < options.timeout().orElse(Integer.MAX_VALUE)) {
            follow(acks.keySet().stream().filter(replica -> options.target().orElse(replica).equals(replica))
                    .filter(replica -> acks.get(replica) == offset).findFirst());
        } else if (options.isForced()) {
            follow(options.target());
        } else {
            abort();
        }
    }

    String role() {
        if (master.isPresent()) {
            return "[slave %s %s %s]".formatted(master.get(), link, link.equals("connected") ? offset : -1);
        }
        return acks.keySet().stream().map(replica -> "[" + replica + " " + acks.get(replica) + "]")
                .collect(Collectors.joining(" ", "[master " + offset + " [", "]]"));
    }

    /// The value of `master_failover_state` in INFO.
    String failoverState() {
        if (failover.isEmpty()) {
            return "no-failover";
        }
        return master.isEmpty() ? "waiting-for-sync" : "failover-in-progress";
    }
}
