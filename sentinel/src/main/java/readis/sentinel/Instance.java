package readis.sentinel;

import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;

/// A monitored master, replica or peer sentinel (Redis: `sentinelRedisInstance`).
abstract sealed class Instance permits MonitoredMaster, MonitoredReplica, KnownSentinel {

    /// The role that a server reports in INFO.
    enum Role {
        MASTER("master"), REPLICA("slave");

        private final String shown;

        Role(String shown) {
            this.shown = shown;
        }

        @Override
        public String toString() {
            return shown;
        }
    }

    final String name;
    final InstanceLink link;
    /// Changed only through [DurableState#setAddress].
    ServerAddress address;
    /// A server's run ID or a sentinel's ID; empty until it is known.
    Optional<String> id = Optional.empty();
    boolean isSubjectivelyDown;
    boolean wasSentScriptKill;
    /// When it last became subjectively down; 0 if never.
    long downSince;
    /// When it last accepted a hello from this sentinel.
    long lastHelloSent;
    /// The latest INFO reply and its arrival time; 0 if none has arrived.
    Optional<String> info = Optional.empty();
    long infoAt;
    Role reportedRole;
    long roleSince;

    Instance(String name, ServerAddress address, Role role, InstanceLink link, long now) {
        this.name = name;
        this.address = address;
        this.reportedRole = role;
        this.link = link;
        link.references++;
        lastHelloSent = now;
        roleSince = now;
    }

    /// The master under which it is monitored; a master returns itself.
    abstract MonitoredMaster master();

    /// `master`, `slave` or `sentinel`, as used in events and flags.
    abstract String type();

    /// Builds a request to this instance, applying its master's `rename-command` options.
    Request request(String command, String... arguments) {
        String renamed = master().renamedCommands.getOrDefault(command, command);
        return Request.of(Stream.concat(Stream.of(renamed), Stream.of(arguments)).map(SurrogateEscape::encode).toList());
    }
}
