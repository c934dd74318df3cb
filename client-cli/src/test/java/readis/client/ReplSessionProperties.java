package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;

/// When the REPL sends requests of its own. `ReplProperties` in `docs` compares its replies on a real server.
class ReplSessionProperties {

    private static final Set<String> OWN = Set.of("COMMAND DOCS", "INFO replication");
    private static final Set<String> AFFECTS_THE_NEXT = Set.of("ASKING", "CLIENT CACHING yes", "MULTI", "SUBSCRIBE a");

    /// The session starts unconnected and SHUTDOWN disconnects it, so any command can be the first on a connection.
    @Property(tries = 200)
    @Law("CLI-7")
    void noOwnRequestFollowsACommandThatAffectsTheNext(@ForAll("lines") List<String> lines) {
        ScriptedServer server = new ScriptedServer(ReplSessionProperties::answer);
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        try (ReplSession session = new ReplSession(Target.DEFAULT, server, false, ReplyFormatter.TERMINAL,
                new Screen(ignored, ignored), () -> 0)) {
            for (String line : lines) {
                session.run(line);
                session.nextPrompt();
            }
        }
        List<String> sent = server.heard();
        for (int i = 1; i < sent.size(); i++) {
            if (OWN.contains(sent.get(i))) {
                assertThat(sent.get(i - 1)).as("the request before %s in %s", sent.get(i), sent).isNotIn(AFFECTS_THE_NEXT);
            }
        }
    }

    private static List<Reply> answer(String request) {
        return switch (request) {
            case "SHUTDOWN" -> List.of();
            case "SUBSCRIBE a" -> List.of(Reply.array(Reply.bulk("subscribe"), Reply.bulk("a"), new Reply.Int(1)));
            default -> List.of(Reply.OK);
        };
    }

    @Provide
    Arbitrary<List<String>> lines() {
        return Arbitraries.of("GET k", "ASKING", "CLIENT CACHING yes", "MULTI", "SUBSCRIBE a", "help get", "AUTH secret",
                "MODULE LOAD hello.jar", "SHUTDOWN").list().uniqueElements().ofMaxSize(6);
    }
}
