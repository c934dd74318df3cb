package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import readis.cluster.Cluster;
import readis.protocol.Reply;
import readis.server.config.NodeSettings;

/// How to reach a node on this machine and authenticate to it.
///
/// @param busPort the port of its cluster bus
/// @param credentials the arguments of AUTH; empty if there is no password
public record NodeEndpoint(String host, int port, int busPort, List<String> credentials) {

    static final String LOOPBACK = "127.0.0.1";

    /// The values of `bind` that include [#LOOPBACK].
    private static final Set<String> WITH_LOOPBACK = Set.of(LOOPBACK, "localhost", "*", "0.0.0.0", "::*", "::", "");

    static NodeEndpoint local(int port, Optional<String> password) {
        return new NodeEndpoint(LOOPBACK, port, port + Cluster.BUS_PORT_DISTANCE, password.stream().toList());
    }

    static NodeEndpoint of(NodeSettings node) throws UnknownHostException {
        int busPort = node.value("cluster-port").map(Integer::valueOf).filter(port -> port != 0)
                .orElse(node.port() + Cluster.BUS_PORT_DISTANCE);
        return new NodeEndpoint(host(node), node.port(), busPort, credentials(node));
    }

    /// Loopback if the node listens there, otherwise its first address, preferring one that is not optional (`-`).
    private static String host(NodeSettings node) throws UnknownHostException {
        List<String> addresses = Stream.of(node.value("bind").orElse(LOOPBACK).split(" ", -1))
                .sorted(Comparator.comparing(address -> address.startsWith("-")))
                .map(address -> address.replaceFirst("^-", "")).toList();
        return addresses.stream().anyMatch(WITH_LOOPBACK::contains) ? LOOPBACK
                : InetAddress.getByName(addresses.getFirst()).getHostAddress();
    }

    /// `requirepass`, or else the account that the nodes use for replication.
    private static List<String> credentials(NodeSettings node) {
        Optional<String> password = node.value("requirepass").filter(text -> !text.isEmpty());
        return password.map(List::of).orElseGet(() -> Stream.of("masteruser", "masterauth")
                .flatMap(name -> node.value(name).stream()).filter(text -> !text.isEmpty()).toList());
    }

    BlockingClient connect() throws IOException {
        return new BlockingClient(InetAddress.getByName(host), port, 0);
    }

    /// Sends one command on a new, authenticated connection.
    Reply ask(String... words) throws IOException {
        try (BlockingClient client = connect()) {
            if (!credentials.isEmpty()) {
                client.ask(Stream.concat(Stream.of("AUTH"), credentials.stream()).toArray(String[]::new));
            }
            return client.ask(words);
        }
    }
}
