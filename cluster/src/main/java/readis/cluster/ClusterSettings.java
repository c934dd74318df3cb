package readis.cluster;

import java.util.List;
import java.util.function.UnaryOperator;
import readis.protocol.command.Directive;

/// The settings whose names begin with `cluster-`.
///
/// @param file the name of `nodes.conf`
/// @param requireFullCoverage whether one unserved slot stops the whole cluster
/// @param allowPubSubWhenDown whether shard channels work while the cluster is down
/// @param allowReplicaMigration whether a replica, or a master that lost its last slot, may move to another shard
/// @param nodeTimeout how long a PING may go unanswered, in ms
/// @param endpoint how redirections name a node: `ip`, `hostname` or `unknown-endpoint`
/// @param busPort 0 means the client port plus 10000
/// @param noFailover whether this replica never starts an election by itself
/// @param pingInterval in ms; 0 means half of `nodeTimeout`
/// @param linkLimit the most unsent bytes per link; 0 means no limit
/// @param migrationBarrier how many replicas a master keeps when another master has none
/// @param validityFactor for how many node timeouts a replica may be disconnected from its master and still replace it; 0
///         means no limit
record ClusterSettings(Directive<Boolean> isEnabled, Directive<String> file, Directive<Boolean> requireFullCoverage,
        Directive<Boolean> allowReadsWhenDown, Directive<Boolean> allowPubSubWhenDown,
        Directive<Boolean> allowReplicaMigration, Directive<Long> nodeTimeout, Directive<String> endpoint,
        Directive<Long> busPort, Directive<Boolean> noFailover, Directive<Long> pingInterval, Directive<Long> linkLimit,
        Directive<Long> migrationBarrier, Directive<Long> validityFactor, Announced announced) {

    private static final int LONGEST_HOST_NAME = 255;

    /// The address and names that a node advertises, for example behind NAT. 0 or empty means no override.
    record Announced(Directive<String> ip, Directive<Long> port, Directive<Long> tlsPort, Directive<Long> busPort,
            Directive<String> hostName, Directive<String> nickname) {
    }

    static ClusterSettings defaults() {
        return new ClusterSettings(
                Directive.yesOrNo("cluster-enabled", false).immutable(),
                Directive.text("cluster-config-file", "nodes.conf").immutable(),
                Directive.yesOrNo("cluster-require-full-coverage", true),
                Directive.yesOrNo("cluster-allow-reads-when-down", false),
                Directive.yesOrNo("cluster-allow-pubsubshard-when-down", true),
                Directive.yesOrNo("cluster-allow-replica-migration", true),
                Directive.integer("cluster-node-timeout", 15_000, 0, Long.MAX_VALUE),
                Directive.choice("cluster-preferred-endpoint-type", "ip", List.of("ip", "hostname", "unknown-endpoint")),
                port("cluster-port").immutable(),
                Directive.yesOrNo("cluster-replica-no-failover", false).formerly("cluster-slave-no-failover"),
                Directive.integer("cluster-ping-interval", 0, 0, Long.MAX_VALUE).hidden(),
                Directive.memory("cluster-link-sendbuf-limit", 0, 0, Long.MAX_VALUE),
                Directive.integer("cluster-migration-barrier", 1, 0, Integer.MAX_VALUE),
                Directive.integer("cluster-replica-validity-factor", 10, 0, Integer.MAX_VALUE)
                        .formerly("cluster-slave-validity-factor"),
                new Announced(name("cluster-announce-ip", ClusterSettings::checkedIp), port("cluster-announce-port"),
                        port("cluster-announce-tls-port"), port("cluster-announce-bus-port"),
                        name("cluster-announce-hostname", ClusterSettings::checkedHostName),
                        name("cluster-announce-human-nodename", ClusterSettings::checkedNickname)));
    }

    private static Directive<Long> port(String name) {
        return Directive.integer(name, 0, 0, Ports.HIGHEST);
    }

    private static Directive<String> name(String name, UnaryOperator<String> checked) {
        return Directive.form(name, "", checked, UnaryOperator.identity());
    }

    /// The name under which clients are directed to `node`.
    String endpointOf(ClusterNode node) {
        return switch (endpoint.value()) {
            case "ip" -> node.ip();
            case "hostname" -> node.hostName().isEmpty() ? "?" : node.hostName();
            default -> "";
        };
    }

    /// A separator in the address would make `nodes.conf` unreadable at the next start.
    private static String checkedIp(String ip) {
        if (!ip.matches("[^,=\\s]*")) {
            throw new IllegalArgumentException("The announced address must not contain spaces, commas or equals signs");
        }
        return ip;
    }

    private static String checkedHostName(String name) {
        if (name.length() > LONGEST_HOST_NAME) {
            throw new IllegalArgumentException("Hostnames must be less than 256 characters");
        }
        if (!name.matches("[A-Za-z0-9.-]*")) {
            throw new IllegalArgumentException("Hostnames may only contain alphanumeric characters, hyphens or dots");
        }
        return name;
    }

    /// Excludes the characters that `nodes.conf` reserves.
    private static String checkedNickname(String name) {
        if (!name.matches("[^!#$%&()*+:;<>?@\\[\\]^{|}~,=\\s]*")) {
            throw new IllegalArgumentException("Announced human node name contained invalid character");
        }
        return name;
    }

    List<Directive<?>> all() {
        return List.of(isEnabled, file, requireFullCoverage, allowReadsWhenDown, allowPubSubWhenDown, allowReplicaMigration,
                nodeTimeout, endpoint, busPort, noFailover, announced.ip(), announced.port(), announced.tlsPort(),
                announced.busPort(), announced.hostName(), announced.nickname(),
                linkLimit, migrationBarrier, validityFactor, pingInterval);
    }
}
