package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.server.config.ConfigurationLine;
import readis.server.nodes.FreePorts;
import readis.server.nodes.TemporaryFolder;

/// A rewritten configuration starts a server. Unlike `RewriteProperties`, this includes the checks that follow parsing.
@Tag("ci")
class RewrittenStartProperties {

    private static final List<String> LOCKING = List.of("CONFIG SET requirepass it's", "ACL SETUSER default off");
    /// The words of a command are separated by single spaces, without quoting. So the last user has an empty name.
    private static final List<String> ODD_USERS = List.of("ACL SETUSER o'brien on >pw ~* +get",
            "ACL SETUSER \"ann\" ~it's\\* &\"news", "ACL SETUSER zo\u00eb's (~'a' +get)", "ACL SETUSER  on");
    private static final List<String> OTHERS = List.of("ACL SETUSER default on nopass", "ACL SETUSER default >pw -@admin",
            "ACL SETUSER tagger on +tags", "ACL DELUSER o'brien", "CONFIG SET masterauth \"#:",
            "CONFIG SET acl-pubsub-default allchannels", "CONFIG SET maxmemory 100mb maxmemory-policy allkeys-lfu",
            "CONFIG SET notify-keyspace-events KEA", "CONFIG SET maxclients 1", "CONFIG SET tls-cert-file missing.crt");

    enum Format { CONF, YAML }

    private record State(Reply settings, Reply users, int adminStatus) {
    }

    @Property(tries = 12)
    @Law("SRV-13")
    void theServerStartsAsItStopped(@ForAll Format format, @ForAll("changes") List<String> changes) throws IOException {
        restartAfter(format, changes);
    }

    @Example
    void lockedAdminPagesStayLocked() throws IOException {
        for (String change : LOCKING) {
            assertThat(restartAfter(Format.CONF, List.of(change)).adminStatus()).isEqualTo(503);
        }
    }

    @Example
    void usersWithQuotesAreKept() throws IOException {
        for (Format format : Format.values()) {
            assertThat(restartAfter(format, ODD_USERS).users().toString()).contains("brien");
        }
    }

    @Provide
    Arbitrary<List<String>> changes() {
        return Arbitraries.of(Stream.of(LOCKING, ODD_USERS, OTHERS).flatMap(List::stream).toList()).list().ofMinSize(1)
                .ofMaxSize(8);
    }

    private static State restartAfter(Format format, List<String> changes) throws IOException {
        int adminPort = FreePorts.next();
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            String text = "port %s\nadmin-port %s\nsave \"\"\n".formatted(FreePorts.next(), adminPort);
            Path file = Files.writeString(folder.path().resolve("readis." + format),
                    format == Format.YAML ? text.replace(" ", ": ") : text);
            State before = runAndRewrite(file, changes, adminPort);
            State after = runAndRewrite(file, List.of(), adminPort);
            assertThat(after).isEqualTo(before);
            return after;
        }
    }

    private static State runAndRewrite(Path file, List<String> changes, int adminPort) throws IOException {
        List<ConfigurationLine> lines = Stream.concat(ConfigurationLine.ofFile(file).stream(),
                ConfigurationLine.ofArguments(List.of("--dir", file.getParent().toString())).stream()).toList();
        try (EmbeddedServer server = EmbeddedServer.start(InstantSource.system(), lines, (_, _, _) -> Gate.Verdict.PASS)) {
            server.inspect(inside -> {
                inside.configuration().readFrom(file);
                return file;
            });
            for (String change : changes) {
                assertThat(server.ask(change.split(" ", -1))).as(change).isNotInstanceOf(Reply.Error.class);
            }
            assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(Reply.OK);
            return new State(server.ask("CONFIG", "GET", "*"), server.ask("ACL", "LIST"), statusOfClientsPage(adminPort));
        }
    }

    private static int statusOfClientsPage(int port) throws IOException {
        HttpURLConnection page = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/clients").toURL()
                .openConnection(Proxy.NO_PROXY);
        try {
            return page.getResponseCode();
        } finally {
            page.disconnect();
        }
    }
}
