package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.client.LoopbackServer.Run;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// What the server receives before a command or a mode begins.
class LoginProperties {

    enum Source { OPTION, URI, VARIABLE }

    @Property(tries = 40)
    @Law("CLI-14")
    void everyTaskFirstLogsInAndSelects(@ForAll("tasks") String task, @ForAll Source source,
            @ForAll("passwords") String password) throws IOException {
        String escaped = HexFormat.of().withPrefix("%").formatHex(Bytes.ofLatin1(password).toArray());
        List<String> options = switch (source) {
            case OPTION -> List.of("--user", "ann", "-a", Inputs.argument(password), "-n", "1");
            case URI -> List.of("-u", "redis://ann:" + escaped + "@/1");
            case VARIABLE -> List.of("-u", "redis://ann:@/1");
        };
        Map<String, String> environment =
                source == Source.VARIABLE ? Map.of("REDISCLI_AUTH", Inputs.argument(password)) : Map.of();
        try (LoopbackServer server = new LoopbackServer(LoopbackServer::acceptAll)) {
            Run run = server.runClient(environment, "PING\n", Inputs.concat(options, Inputs.words(task)));
            assertThat(run.requests().stream().limit(2))
                    .isEqualTo(List.of(List.of("AUTH", "ann", password), List.of("SELECT", "1")));
        }
    }

    @Property(tries = 30)
    @Law("CLI-12")
    void aTypedLoginIsRepeatedWithTheSameBytes(@ForAll("passwords") String password, @ForAll boolean usesHello)
            throws IOException {
        String escaped = HexFormat.of().withPrefix("\\x").formatHex(Bytes.ofLatin1(password).toArray());
        String login = (usesHello ? "HELLO 2 " : "") + "AUTH Ann \"" + escaped + "\"";
        Run run = LoopbackServer.run(request -> List.of(request.contains("lost") ? LoopbackServer.HANG_UP : Reply.OK),
                login + "\nGET lost\nDEL k\n", List.of());
        assertThat(run.requests()).endsWith(List.of("GET", "lost"), List.of("AUTH", "Ann", password), List.of("DEL", "k"));
    }

    @Property
    @Law("CLI-14")
    void aFailedLoginIsReportedWithoutItsPassword(@ForAll("tasks") String task) throws IOException {
        Run run = LoopbackServer.run(_ -> List.of(Reply.error("WRONGPASS")), "GET k\n",
                Inputs.words("--user ann -a hunter2 " + task));
        assertThat(run.err()).contains("AUTH failed: WRONGPASS").doesNotContain("hunter2");
    }

    /// The empty task runs the lines of the standard input.
    @Provide
    Arbitrary<String> tasks() {
        return Arbitraries.of("", "GET k", "--scan", "--bigkeys", "--pipe", "--rdb -");
    }

    @Provide
    Arbitrary<String> passwords() {
        return Inputs.binary();
    }
}
