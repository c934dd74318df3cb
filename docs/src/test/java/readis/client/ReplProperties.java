package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// Runs a scenario on new servers: typed into the REPL, and written to a socket by a client that interprets nothing.
@Tag("ci")
class ReplProperties {

    /// Marks the commands of a second client.
    private static final String OTHER = "2> ";
    /// A list that looks like a message in its first three elements, and like a confirmation in its last three.
    private static final String SETUP = "RPUSH list message a b subscribe a 1";
    /// Valid in every state, and its reply follows all others.
    private static final List<String> ENDING = List.of("RESET", "ECHO end");

    @Property(tries = 30)
    void theReplShowsWhatABareConnectionReceives(@ForAll("scenarios") List<String> scenario) {
        List<String> lines = new ArrayList<>(scenario);
        lines.addAll(ENDING);
        String received = onABareConnection(lines);
        assertThat(inTheRepl(lines, ReplUser::at)).as("on a fast network").isEqualTo(received);
        assertThat(inTheRepl(lines, ReplUser::farFrom)).as("on a slow network").isEqualTo(received);
    }

    private static String inTheRepl(List<String> lines, IntFunction<ReplUser> connect) {
        try (TestServer server = TestServer.start(); WireClient other = server.connect()) {
            other.call(SETUP);
            try (ReplUser user = connect.apply(server.port())) {
                lines.forEach(line -> take(line, user, other));
                return user.read(0);
            }
        }
    }

    private static void take(String line, ReplUser user, WireClient other) {
        if (line.startsWith(OTHER)) {
            other.call(line.substring(OTHER.length()));
            return;
        }
        user.enter(line);
        String prompt = user.awaitPrompt();
        boolean isSubscribed = !other.call("CLIENT LIST TYPE pubsub").equals(Reply.bulk(""));
        assertThat(prompt.contains("(subscribed mode)")).as("subscribed, by the prompt after %s", line)
                .isEqualTo(isSubscribed);
    }

    private static String onABareConnection(List<String> lines) {
        try (TestServer server = TestServer.start(); WireClient other = server.connect();
                WireClient bare = server.connect()) {
            Sequencer sequencer = new Sequencer(other);
            sequencer.callOther(SETUP);
            for (String line : lines) {
                if (line.startsWith(OTHER)) {
                    sequencer.callOther(line.substring(OTHER.length()));
                } else {
                    sequencer.runWithoutReading(bare, line);
                }
            }
            return everythingReceivedBy(bare);
        }
    }

    private static String everythingReceivedBy(WireClient client) {
        News news = new News(ReplyFormatter.TERMINAL, true, true, new Screen(System.out, System.err));
        StringBuilder text = new StringBuilder();
        Reply reply;
        do {
            reply = client.reply();
            text.append(news.format(reply));
        } while (!reply.equals(Reply.bulk("end")));
        return text.toString().stripTrailing();
    }

    /// Orders the commands of two clients without counting replies: a command has run when the server has read its bytes.
    private static final class Sequencer {
        private final WireClient other;
        private long bytesSent;

        Sequencer(WireClient other) {
            this.other = other;
        }

        Reply callOther(String line) {
            send(other, line);
            return other.reply();
        }

        void runWithoutReading(WireClient client, String line) {
            send(client, line);
            await(() -> callOther("INFO stats").toString().contains("total_net_input_bytes:" + bytesSent + "\r"));
        }

        private void send(WireClient client, String line) {
            String inline = line + "\r\n";
            client.send(inline);
            bytesSent += inline.length();
        }
    }

    @Provide
    Arbitrary<List<String>> scenarios() {
        Arbitrary<String> subscribe = Arbitraries.of("SUBSCRIBE a", "SUBSCRIBE a b", "PSUBSCRIBE a* a*", "SSUBSCRIBE a");
        Arbitrary<String> unsubscribe = Arbitraries.of("UNSUBSCRIBE a b", "UNSUBSCRIBE", "PUNSUBSCRIBE",
                "PUNSUBSCRIBE b* a*", "SUNSUBSCRIBE", "SUNSUBSCRIBE b a");
        Arbitrary<String> publish = Arbitraries.of("2> PUBLISH a x", "2> SPUBLISH a x", "PUBLISH a x");
        Arbitrary<String> data = Arbitraries.of("LRANGE list 0 2", "LRANGE list 3 5", "INCR k", "PING", "SUBSCRIBE");
        Arbitrary<String> state = Arbitraries.of("HELLO 2", "HELLO 3", "RESET", "MULTI", "EXEC", "DISCARD");
        Arbitrary<String> command = Arbitraries.oneOf(subscribe, unsubscribe, publish, data, state);
        Arbitrary<String> transaction = Arbitraries.oneOf(subscribe, command).list().ofMinSize(1).ofMaxSize(2)
                .map(commands -> "MULTI;" + String.join(";", commands) + ";EXEC");
        Arbitrary<String> caching = Arbitraries.just("HELLO 3;CLIENT TRACKING on OPTIN;CLIENT CACHING yes;GET k;2> INCR k");
        return Arbitraries.oneOf(subscribe, unsubscribe, publish, data, state, transaction, caching).list().ofMinSize(1)
                .ofMaxSize(10).map(steps -> List.of(String.join(";", steps).split(";", -1)));
    }
}
