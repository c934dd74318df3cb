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
}
