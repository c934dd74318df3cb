package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// Every combination of a slot's state, a request and a client's flags, against a decision table.
class RoutingProperties {

    /// How the node relates to slot 0, which `a` owns and may be migrating to `b`.
    enum Place { OWNER, SOURCE, TARGET, OTHER_MASTER, REPLICA, OTHER_REPLICA }

    private static final String MOVED = "MOVED 0 a:6379";
    private static final String ASK = "ASK 0 b:6379";
    private static final String PASS = "pass";

    /// A node whose cluster is up, and which has the keys `#0here` and `#0too`.
    static ScriptedNode nodeAt(Place place) {
        ScriptedNode node = new ScriptedNode(switch (place) {
            case OWNER, SOURCE -> "a";
            case TARGET, OTHER_MASTER -> "b";
            case REPLICA -> "d";
            case OTHER_REPLICA -> "f";
        }, Topology.SMALL.with("f slave b 0"));
        node.tick(2000);
        node.call("MSET #0here 1 #0too 1");
        if (place == Place.SOURCE || place == Place.TARGET) {
            node.call(place == Place.SOURCE ? "CLUSTER SETSLOT 0 MIGRATING @b" : "CLUSTER SETSLOT 0 IMPORTING @a");
        }
        return node;
    }

    /// A semicolon separates the commands of a transaction.
    @Provide
    Arbitrary<String> requests() {
        return Arbitraries.of("GET #0here", "GET #0gone", "SET #0here 1", "SET #0gone 1", "MGET #0here #0too",
                "MGET #0here #0gone", "MGET #0gone #0gone", "MGET #0gone #0gone2", "MGET #0here #1", "SPUBLISH #0news 1",
                "MIGRATE b 1 #0gone 0 1", "RESTORE-ASKING #0gone", "GET #0here;GET #0gone", "SET #0here 1;GET #0here",
                "GET #0here;GET #1", "MSET #0here 1 #1 1 #0too 1", "GET #0here;GET #1;GET #0too", "RENAME #0here #1");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-16")
    void everyRequestGoesWhereTheTableSays(@ForAll Place place, @ForAll("requests") String request,
            @ForAll boolean asking, @ForAll boolean readOnly) {
        ScriptedNode node = nodeAt(place);
        node.call(readOnly ? "READONLY" : "READWRITE");
        if (asking) {
            node.call("ASKING");
        }
        if (request.contains(";")) {
            Stream.of(request.split(";")).map(ScriptedNode::request).forEach(node.queued::add);
        }
        assertThat(node.route(request.contains(";") ? "EXEC" : request))
                .startsWith(request.contains("#1") ? "CROSSSLOT" : expected(place, request, asking, readOnly));
    }

    private static String expected(Place place, String request, boolean asking, boolean readOnly) {
        boolean lacksKey = request.contains("gone") && !request.startsWith("MIGRATE");
        return switch (place) {
            case OWNER -> PASS;
            case OTHER_MASTER, OTHER_REPLICA -> MOVED;
            case REPLICA -> request.startsWith("SPUBLISH") || readOnly && request.matches("M?GET.*") ? PASS : MOVED;
            case SOURCE -> !lacksKey ? PASS : request.contains("here") ? "TRYAGAIN" : ASK;
            case TARGET -> !asking && !request.matches("(MIGRATE|RESTORE-ASKING).*") ? MOVED
                    : lacksKey && request.matches(".*(here|gone2).*") ? "TRYAGAIN" : PASS;
        };
    }

    @Property
    @Law("CLU-16")
    void aClusterThatIsDownServesOnlyWhatItsSettingsAllow(@ForAll boolean reads, @ForAll boolean messages) {
        ScriptedNode node = new ScriptedNode("a", Topology.SMALL).set("allow-reads-when-down", reads)
                .set("allow-pubsubshard-when-down", messages);
        String down = "CLUSTERDOWN The cluster is down";
        assertThat(node.route("GET #0")).isEqualTo(reads ? PASS : down);
        assertThat(node.route("SET #0 1")).isEqualTo(reads ? down + " and only accepts read commands" : down);
        assertThat(node.route("SPUBLISH #0 1")).isEqualTo(messages ? PASS : down);
        assertThat(node.route("GET bob")).isEqualTo("CLUSTERDOWN Hash slot not served");
        assertThat(List.of(node.route("DBSIZE"), node.route("EXEC"))).containsOnly(PASS);
    }

    /// ASKING lasts for one request, even an unknown one, or for a transaction. READONLY lasts until READWRITE or RESET.
    /// Without them, the node redirects the client to the preferred endpoint of `a`, which has no host name.
    @Property(tries = 100)
    @Law("CLU-16")
    void aClientsFlagsLastAsLongAsTheyShould(@ForAll boolean isReplica, @ForAll("clientSteps") List<String> steps) {
        ScriptedNode node = nodeAt(isReplica ? Place.REPLICA : Place.TARGET);
        boolean asking = false;
        boolean readOnly = false;
        String moved = MOVED;
        for (String step : steps) {
            String expected = (isReplica ? readOnly : asking) ? PASS : moved;
            switch (step) {
                case "GET #0here" -> assertThat(node.route(step)).isEqualTo(expected);
                case "MULTI" -> assertTransaction(node, expected);
                case "RESET" -> node.cluster.forget(node.session);
                case "NOSUCHCOMMAND" -> SlotGates.refused(node.session);
                case "hostname", "unknown-endpoint" -> {
                    node.set("preferred-endpoint-type", step).route("DBSIZE");
                    moved = step.equals("hostname") ? "MOVED 0 ?:6379" : "MOVED 0 :6379";
                }
                default -> assertThat(List.of(node.route(step), node.call(step))).containsExactly(PASS, "OK");
            }
            asking = step.equals("ASKING");
            readOnly = step.equals("READONLY") || readOnly && !step.equals("READWRITE") && !step.equals("RESET");
        }
    }

    /// MULTI, two reads and EXEC. A redirected read is not queued.
    private static void assertTransaction(ScriptedNode node, String expected) {
        for (String line : List.of("MULTI", "GET #0here", "GET #0too", "EXEC")) {
            String verdict = node.route(line);
            assertThat(verdict).as("%s in a transaction", line).isEqualTo(line.startsWith("GET") ? expected : PASS);
            if (verdict.equals(PASS)) {
                node.queued.add(ScriptedNode.request(line));
            }
        }
        node.queued.clear();
    }

    @Provide
    Arbitrary<List<String>> clientSteps() {
        return Arbitraries.of("ASKING", "READONLY", "READWRITE", "GET #0here", "MULTI", "RESET", "NOSUCHCOMMAND", "hostname",
                "unknown-endpoint").list().ofSize(60);
    }

    /// A transaction queues the command, and the gate inside the transaction refuses it.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aClusterHasOneDatabaseAndAssignsRolesItself(@ForAll("serverCommands") String line, @ForAll boolean isQueued) {
        ScriptedNode node = nodeAt(Place.OWNER);
        if (isQueued) {
            node.queued.add(ScriptedNode.request("MULTI"));
            assertThat(node.route(line)).isEqualTo(PASS);
        }
        assertThat(isQueued ? databaseVerdict(node, line) : node.route(line))
                .matches(List.of("SELECT 0", "SELECT x").contains(line) ? PASS : "ERR .* not allowed in cluster mode.*");
    }

    /// SELECT itself refuses a word that is not a number.
    @Provide
    Arbitrary<String> serverCommands() {
        return Arbitraries.of("SELECT 0", "SELECT x", "SELECT 1", "SELECT -1", "MOVE #0here 0", "MOVE #0gone 1",
                "SWAPDB 0 0", "SWAPDB 0 1", "REPLICAOF", "SLAVEOF", "FAILOVER");
    }

    /// A pattern can name keys in any slot. `get` and `by` are options only where an option can begin.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void sortIsRefusedExactlyIfItHasAPattern(@ForAll("sortOptions") List<String> options, @ForAll boolean isReadOnly) {
        String line = (isReadOnly ? "SORT_RO get " : "SORT get ") + String.join(" ", options);
        String expected = options.stream().filter(option -> option.matches("(?i)GET .*|BY .*\\*.*")).findFirst()
                .map(option -> option.matches("(?i)GET .*") ? "ERR GET option" : "ERR BY option").orElse(PASS);
        assertThat(databaseVerdict(nodeAt(Place.OWNER), line)).startsWith(expected);
    }

    private static String databaseVerdict(ScriptedNode node, String line) {
        return node.verdict(node.cluster.gates()::checkDatabase, ScriptedNode.request(line));
    }

    @Provide
    Arbitrary<List<String>> sortOptions() {
        return Arbitraries.of("ALPHA", "LIMIT 0 1", "STORE get", "BY get", "BY w*", "by *w", "GET #", "get o*").list()
                .ofMaxSize(2);
    }
}
