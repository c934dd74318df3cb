package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import readis.cluster.Cluster;
import readis.protocol.Reply;
import readis.server.config.NodeSettings;
import readis.tls.Identity;
import readis.tls.Trust;

/// How to reach a node on this machine and authenticate to it.
///
/// @param peerPort its client port as CLUSTER MEET takes it: the TLS port with `tls-cluster`
/// @param busPort the port of its cluster bus
/// @param credentials the arguments of AUTH; empty if there is no password
public record NodeEndpoint(String host, int port, int peerPort, int busPort, List<String> credentials,
        SocketFactory sockets) {

    static final String LOOPBACK = "127.0.0.1";

    /// The values of `bind` that include [#LOOPBACK].
    private static final Set<String> WITH_LOOPBACK = Set.of(LOOPBACK, "localhost", "*", "0.0.0.0", "::*", "::", "");

    static NodeEndpoint local(int port, Optional<String> password) {
        return new NodeEndpoint(LOOPBACK, port, port, port + Cluster.BUS_PORT_DISTANCE, password.stream().toList(),
                SocketFactory.getDefault());
    }

    static NodeEndpoint of(NodeSettings node) throws IOException {
        int peerPort = node.portOf(node, "tls-cluster");
        int busPort = node.value("cluster-port").map(Integer::valueOf).filter(port -> port != 0)
                .orElse(peerPort + Cluster.BUS_PORT_DISTANCE);
        return new NodeEndpoint(host(node), node.port(), peerPort, busPort, credentials(node),
                node.isTlsOnly() ? tlsSockets(node) : SocketFactory.getDefault());
    }

    /// Connects with the certificate that the node presents to its peers.
    private static SocketFactory tlsSockets(NodeSettings node) throws IOException {
        String prefix = node.file("tls-client-cert-file").isPresent() && node.file("tls-client-key-file").isPresent()
                ? "tls-client-" : "tls-";
        Identity identity = Identity.read(node.file(prefix + "cert-file").orElseThrow(),
                node.file(prefix + "key-file").orElseThrow(), node.value(prefix + "key-file-pass").orElse(""));
        return Trust.read(node.file("tls-ca-cert-file"), node.file("tls-ca-cert-dir")).context(Optional.of(identity))
                .getSocketFactory();
    }

    /// Loopback if the node listens there, otherwise its first address, preferring one that is not optional (`-`).
    static String host(NodeSettings node) throws UnknownHostException {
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
        return new BlockingClient(sockets.createSocket(InetAddress.getByName(host), port), 0);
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
