package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.client.LoopbackServer.Run;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;

/// Cluster nodes redirect a request along a route. SSUBSCRIBE takes its own path through the client, as its replies never
/// end.
@StatisticsReport(onFailureOnly = true)
class RedirectionProperties {

    private static final int MOST_REDIRECTIONS = 16;
    private static final Address.Tcp FIRST = new Address.Tcp("first", 7000);

    enum Kind { MOVED, ASK }

    enum Command { GET, SSUBSCRIBE }

    /// @param host empty for the host of the node that redirects
    record Hop(Kind kind, int slot, String host, int port) {
        Reply reply() {
            return Reply.error("%s %s %s:%s".formatted(kind, slot, host, port));
        }
    }

    private final List<String> received = new ArrayList<>();
    private final List<Reply> shown = new ArrayList<>();
    private Dialogue client;

    @Property(tries = 100)
    @Law("CLI-13")
    void eachNodeOfTheRouteGetsTheRequestOnce(@ForAll Command command, @ForAll("routes") List<Hop> route) {
        Inputs.cover("an ASK after another redirection", route.size() > 1 && route.getLast().kind() == Kind.ASK);
        start(route);
        send(command);
        assertThat(received).isEqualTo(requestsAlong(route, command));
    }

    @Property
    @Law("CLI-13")
    void onlyTheLastReplyIsShown(@ForAll Command command, @ForAll @IntRange(max = MOST_REDIRECTIONS + 1) int hops) {
        Hop hop = new Hop(Kind.ASK, 1, "", 7001);
        start(Collections.nCopies(hops, hop));
        send(command);
        assertThat(shown).containsExactly(hops > MOST_REDIRECTIONS ? hop.reply() : Reply.bulk("done"));
    }

    @Property
    @Law("CLI-13")
    void aRouteMayBeginAtAUnixSocket(@ForAll Command command, @ForAll Kind kind, @ForAll boolean namesTheHost) {
        start(new Address.UnixSocket("redis.sock"), List.of(new Hop(kind, 1, namesTheHost ? "other" : "", 7001)));
        send(command);
        assertThat(received).endsWith((namesTheHost ? "other" : "127.0.0.1") + ":7001 " + command + " k");
    }

    /// Another node would run a transaction's command at once.
    @Property
    @Law("CLI-13")
    void aTransactionIsNotRedirected(@ForAll Command command, @ForAll Kind kind) {
        Hop hop = new Hop(kind, 1, "", 7001);
        start(List.of(hop, hop));
        client.ask(Request.of("MULTI"));
        send(command);
        client.ask(Request.of("EXEC"));
        assertThat(received).containsExactly(FIRST + " MULTI", FIRST + " " + command + " k", FIRST + " EXEC");
    }

    @Property
    @Law("CLI-13")
    void anUnreachableNodeEndsTheRoute(@ForAll Command command, @ForAll Kind kind) {
        start(List.of(new Hop(kind, 1, "down", 7001)));
        send(command);
        assertThat(received).containsExactly(FIRST + " " + command + " k", "an attempt to connect");
    }

    @Property
    @Law("CLI-13")
    void aScriptIsRedirectedOnlyWithTheOption(@ForAll Command command, @ForAll boolean hasOption, @ForAll boolean isLine)
            throws IOException {
        try (LoopbackServer owner = new LoopbackServer(_ -> List.of(Reply.bulk("done"), LoopbackServer.HANG_UP))) {
            String moved = "MOVED 1 127.0.0.1:" + owner.port();
            String line = command + " k";
            List<String> arguments = Inputs.words((hasOption ? "--raw -c " : "--raw ") + (isLine ? "" : line));
            Run run = LoopbackServer.run(_ -> List.of(Reply.error(moved)), line, arguments);
            assertThat(run.out().strip()).isEqualTo(hasOption ? "done" : moved);
        }
    }

    @Property
    @Law("CLI-8")
    void aScriptSendsNothingAfterARedirectionHasCostItsWatch(@ForAll Command command, @ForAll Kind kind) throws IOException {
        try (LoopbackServer owner = new LoopbackServer(_ -> List.of(Reply.OK, LoopbackServer.HANG_UP))) {
            Reply redirection = Reply.error(kind + " 1 127.0.0.1:" + owner.port());
            LoopbackServer.run(request -> List.of(request.contains("WATCH") ? Reply.OK : redirection),
                    "WATCH a\n" + command + " k\nDEL k\n", List.of("-c"));
            assertThat(owner.requests()).isEmpty();
        }
    }

    @Property
    @Law("CLI-6")
    void aRedirectedRequestIsNotRepeatedAfterALoss(@ForAll Command command, @ForAll Kind kind) {
        List<Hop> route = List.of(new Hop(kind, 1, "crashing", 7001));
        start(route);
        send(command);
        assertThat(received).isEqualTo(requestsAlong(route, command));
    }

    private static List<String> requestsAlong(List<Hop> route, Command command) {
        Address.Tcp node = FIRST;
        List<String> requests = new ArrayList<>(List.of(node + " " + command + " k"));
        for (Hop hop : route) {
            node = new Address.Tcp(hop.host().isEmpty() ? node.host() : hop.host(), hop.port());
            if (hop.kind() == Kind.ASK) {
                requests.add(node + " ASKING");
            }
            requests.add(node + " " + command + " k");
        }
        return requests;
    }

    private void start(List<Hop> route) {
        start(FIRST, route);
    }

    private void start(Address first, List<Hop> route) {
        received.clear();
        shown.clear();
        Iterator<Hop> hops = route.iterator();
        Target target = new Target(first, Optional.empty(), 0, RespVersion.RESP2);
        client = new Dialogue(target, node -> open(node, hops), new ScriptedServer.Silence(), true);
    }

    private Connection open(Address node, Iterator<Hop> hops) throws IOException {
        if (node.toString().startsWith("down:")) {
            received.add("an attempt to connect");
            throw new IOException("Connection refused");
        }
        return new ScriptedServer(request -> {
            received.add(node + " " + request);
            if (request.equals("ASKING") || request.equals("MULTI")) {
                return List.of(Reply.OK);
            }
            if (node.toString().startsWith("crashing:")) {
                return List.of();
            }
            return List.of(hops.hasNext() ? hops.next().reply() : Reply.bulk("done"));
        }).open(node);
    }

    private void send(Command command) {
        switch (command) {
            case GET -> client.ask(Request.of("GET", "k")).ifPresent(shown::add);
            case SSUBSCRIBE -> client.listen(Request.of("SSUBSCRIBE", "k"), shown::add);
        }
    }

    @Provide
    Arbitrary<List<Hop>> routes() {
        return Combinators.combine(Arbitraries.of(Kind.class), Arbitraries.of(0, 16383),
                Arbitraries.of("", "node-2.test", "192.0.2.1", "2001:db8::1"), Arbitraries.of(80, 7000, 65535))
                .as(Hop::new).list().ofMaxSize(4);
    }
}
