package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.protocol.ReplyText;
import readis.seed.Seed;
import readis.server.config.ConfigurationLine;
import readis.server.network.InMemoryLink;
import readis.server.process.ServerMode;

/// [InMemoryServers] for the laws of the cluster's and Sentinel's adapters. Replies are returned as [ReplyText].
final class TestWorld {

    /// For each server that starts. Unlike the lines of an in-memory file, they can hold any real path.
    final List<String> arguments = new ArrayList<>();
    final List<Server> built = new ArrayList<>();
    final InMemoryServers servers = new InMemoryServers(Seed.random().nextLong(), (environment, mode) -> {
        built.add(new Server(environment, mode));
        built.getLast().configuration().load(ConfigurationLine.ofArguments(arguments));
        return built.getLast();
    });

    /// @param device how the server reaches `files`
    InMemoryServer start(ServerMode mode, String ip, LosingDisk files, Disk device, List<String> settings) {
        return servers.start(mode, ip, files, settings, new Machine() {
            @Override
            public Disk mount(LosingDisk ignored) {
                return device;
            }
        });
    }

    InMemoryServer node(String ip, LosingDisk files, Disk device, String... settings) {
        return start(ServerMode.STANDALONE, ip, files, device,
                Stream.concat(Stream.of("cluster-enabled yes"), Stream.of(settings)).toList());
    }

    InMemoryServer node(String ip, LosingDisk files, String... settings) {
        return node(ip, files, files, settings);
    }

    InMemoryLink link(InMemoryServer from, InMemoryServer to) {
        return servers.network().link(InetAddress.ofLiteral(from.ip()), InetAddress.ofLiteral(to.ip()));
    }

    void run(long millis) {
        servers.runFor(Duration.ofMillis(millis));
    }

    static String ask(InMemoryServer server, String line) {
        return ReplyText.of(server.call(line));
    }

    static void assertOk(InMemoryServer server, String line) {
        assertThat(ask(server, line)).as(line).isEqualTo("OK");
    }

    /// The reply to a command that has no connection. No time passes.
    static String inspect(InMemoryServer server, String... words) {
        return ReplyText.of(server.inspector().report(words));
    }

    static String afterCrash(InMemoryServer server, String file) {
        return server.disk().crash(_ -> 0).contents().get(LosingDisk.root().resolve(file)).toLatin1();
    }
}
