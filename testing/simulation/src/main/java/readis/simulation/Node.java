package readis.simulation;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import readis.persistence.LosingDisk;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.process.ServerMode;

/// A machine, which outlives the crashes of its server. It is observed only through RESP and its log.
final class Node {

    final String name;
    final InetAddress address;
    final ServerMode mode;
    final Client console;
    final Client probe;
    private final InMemoryServers servers;
    private final List<String> settings;
    private InMemoryServer server;
    private LosingDisk disk = new LosingDisk();
    private String info = "";

    Node(InMemoryServers servers, String name, String ip, ServerMode mode, List<String> settings) {
        this.servers = servers;
        this.name = name;
        this.mode = mode;
        this.settings = settings;
        address = InetAddress.ofLiteral(ip);
        console = connect();
        probe = connect();
        server = servers.start(mode, ip, disk, settings);
    }

    String ip() {
        return address.getHostAddress();
    }

    Client connect() {
        return new Client(servers.network().host("192.0.2.200"),
                new InetSocketAddress(address, mode == ServerMode.SENTINEL ? 26_379 : 6379));
    }

    InMemoryServer server() {
        return server;
    }

    /// A power failure: a random prefix of each file's unsynced bytes survives.
    void crash(SplittableRandom random) {
        server.kill();
        disk = disk.crash(unsynced -> random.nextInt(unsynced + 1));
    }

    void restart() {
        if (server.isDown()) {
            server = servers.start(mode, ip(), disk, settings);
        }
    }

    void observed(String fields) {
        info = fields;
    }

    /// A field of the latest probe, or the empty string.
    String field(String field) {
        int start = info.indexOf("\n" + field + ":");
        return start < 0 ? "" : info.substring(start + field.length() + 2, info.indexOf('\r', start));
    }

    boolean isMaster() {
        return field("role").equals("master");
    }

    String position() {
        return field("master_replid") + " at offset " + field("master_repl_offset");
    }
}
