package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.client.ModelSession.Execution;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// The client's properties run against [ModelSession], so they are only as good as its agreement with the server.
class ModelSessionProperties {

    private final InMemoryServer server =
            new InMemoryServers(1).start("10.0.0.1", "loadmodule namespaces", "enable-xray-command yes");

    @Property(tries = 300)
    void theModelAnswersAsTheServerDoes(@ForAll("denials") Set<String> denied, @ForAll("scenarios") List<String> lines) {
        ModelSession model = new ModelSession(denied, _ -> { });
        resetServer(denied);
        for (String line : lines) {
            assertThat(outline(line, model.answer(line))).as(line).isEqualTo(outline(line, server.call(line)));
        }
        server.call("DISCARD");
        String state = ReplyFormatter.TEXT.format(server.call("CLIENT INFO")).toString().strip();
        Execution expected = model.executionOf("CLIENT INFO");
        assertThat(Inputs.words(state)).contains("user=" + expected.scope().getFirst(), "resp=" + expected.protocol(),
                "db=" + expected.database().replace("shop", Integer.toString(ModelSession.NAMESPACE_NUMBER)));
    }

    private void resetServer(Set<String> denied) {
        server.call("RESET");
        server.call("NSCREATE shop DB " + ModelSession.NAMESPACE_NUMBER);
        for (String user : List.of("ann", "bob", "eve", "default")) {
            String password = user.equals("default") ? "nopass" : ">" + user + "-pw";
            assertThat(server.call("ACL SETUSER " + user + " on ~* +@all " + password)).isEqualTo(Reply.OK);
            denied.forEach(command -> server.call("ACL SETUSER " + user + " -" + command));
        }
    }

    /// What the client learns from a reply about its connection.
    private static String outline(String line, Reply reply) {
        if (line.equalsIgnoreCase("EXEC") && reply instanceof Reply.Array(List<Reply> results)) {
            return results.stream().map(result -> outline("", result)).toList().toString();
        }
        return switch (reply) {
            case Reply.Error(Bytes text) -> text.toString().startsWith("EXECABORT") ? "aborted" : "refused";
            case Reply.Simple(Bytes text) when !reply.equals(Reply.OK) && !reply.equals(Reply.PONG) -> text.toString();
            case Reply.Null _, Reply.NullArray _ -> "null";
            default -> line.startsWith("XRAY") ? "traced: " + outline("", ReplyFields.of(reply).value("reply")) : "done";
        };
    }

    @Provide
    Arbitrary<Set<String>> denials() {
        return Arbitraries.subsetOf("SELECT", "NSUSE");
    }

    /// The server's default user has no password, so it would refuse an AUTH without a user.
    @Provide
    Arbitrary<List<String>> scenarios() {
        Arbitrary<String> changes = Arbitraries.of(RestoredStateProperties.CHANGES)
                .filter(change -> !change.equals("auth default-pw"));
        Arbitrary<String> others = Arbitraries.of("MULTI", "EXEC", "DISCARD", "WATCH a", "WATCH a b", "UNWATCH", "INCR a",
                "INCR b", "XRAY PING", "WATCH a;INCR a", "MULTI;EXEC", "WATCH a;SELECT 1;INCR a;MULTI;EXEC");
        Arbitrary<String> inAForm = Combinators.combine(Arbitraries.of(RestoredStateProperties.FORMS),
                Arbitraries.oneOf(changes, others)).as((form, line) -> form.replace("CHANGE", line));
        return Arbitraries.oneOf(changes, others, inAForm).list().ofMinSize(1).ofMaxSize(12)
                .map(steps -> List.of(String.join(";", steps).split(";", -1)));
    }
}
