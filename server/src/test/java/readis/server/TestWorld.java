package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.protocol.ReplyText;
import readis.seed.Seed;
import readis.server.cluster.ServerCluster;
import readis.server.config.ConfigurationLine;
import readis.server.heap.HeapGuard.Expendable;
import readis.server.network.InMemoryLink;
import readis.server.process.ServerMode;

/// [InMemoryServers] for the laws of the cluster's and Sentinel's adapters. Replies are returned as [ReplyText].
public final class TestWorld {

    /// For each server that starts. Unlike the lines of an in-memory file, they can hold any real path.
    public final List<String> arguments = new ArrayList<>();
    public final List<Server> built = new ArrayList<>();
    public final InMemoryServers servers = new InMemoryServers(Seed.random().nextLong(), (environment, mode) -> {
        built.add(new Server(environment, mode));
        built.getLast().configuration().load(ConfigurationLine.ofArguments(arguments));
        return built.getLast();
    });

    /// Starts a server that reaches `files` through `device`.
    public InMemoryServer start(ServerMode mode, String ip, LosingDisk files, Disk device, List<String> settings) {
        return servers.start(mode, ip, files, settings, new Machine() {
            @Override
            public Disk mount(LosingDisk ignored) {
                return device;
            }
        });
    }

    public InMemoryServer node(String ip, LosingDisk files, Disk device, String... settings) {
        return start(ServerMode.STANDALONE, ip, files, device,
                Stream.concat(Stream.of("cluster-enabled yes"), Stream.of(settings)).toList());
    }

    public InMemoryServer node(String ip, LosingDisk files, String... settings) {
        return node(ip, files, files, settings);
    }

    public InMemoryLink link(InMemoryServer from, InMemoryServer to) {
        return servers.network().link(InetAddress.ofLiteral(from.ip()), InetAddress.ofLiteral(to.ip()));
    }

    public void run(long millis) {
        servers.runFor(Duration.ofMillis(millis));
    }

    public static String ask(InMemoryServer server, String line) {
        return ReplyText.of(server.call(line));
    }

    public static void assertOk(InMemoryServer server, String line) {
        assertThat(ask(server, line)).as(line).isEqualTo("OK");
    }

    /// The reply to a command that has no connection. No time passes.
    public static String inspect(InMemoryServer server, String... words) {
        return ReplyText.of(server.inspector().report(words));
    }

    public static String afterCrash(InMemoryServer server, String file) {
        return server.disk().crash(_ -> 0).contents().get(LosingDisk.root().resolve(file)).toLatin1();
    }

    /// The number that follows the last match of the regular expression `label`.
    public static long numberAfter(String label, String text) {
        return Long.parseLong(text.replaceAll("(?s).*" + label + "(\\d+).*", "$1"));
    }

    public static String ip(InMemoryServer server) {
        return server.ip();
    }

    /// The buffers that the server would give up if its heap were full.
    public static List<Expendable> heldExpendables(InMemoryServer server) {
        return server.heldExpendables();
    }

    /// The cluster adapter of the server that started first.
    public ServerCluster firstClusterAdapter() {
        return built.getFirst().cluster();
    }

    /// Connects with the certificates of the server that started first.
    public InMemoryClient connectWithTls(InMemoryServer server, int port) throws IOException {
        return new InMemoryClient(built.getFirst().tls().connect(InMemoryClient.dial(this, server, port)));
    }

    /// The default of `protected-mode`, which an [InMemoryServer] overrides.
    public static boolean isProtectedByDefault(ServerMode mode) {
        return new Server(new SteppedServer().server.environment(), mode).settings().protectedMode().value();
    }
}
