package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// One INVALIDATE among three masters, while messages are delayed or lost, masters pause and keys migrate. The model is in
/// the key names: `old` keys were tagged before the request, and `new` keys after its reply.
class ClusterInvalidationProperties {

    enum Action { DELIVER, LOSE, PAUSE, RESUME, MIGRATE }

    record Event(Action action, int node) {
    }

    @Property(tries = 200)
    @Law("TAG-5")
    @StatisticsReport(onFailureOnly = true)
    void successMeansThatEveryMasterHasFinished(@ForAll("schedules") List<Event> schedule) {
        List<TagNode> nodes = invalidating();
        TagNode asked = nodes.getFirst();
        schedule.stream().takeWhile(_ -> asked.replies.isEmpty()).forEach(event -> apply(event, nodes));
        while (asked.replies.isEmpty() && nodes.stream().anyMatch(node -> !node.inbox.isEmpty())) {
            nodes.stream().filter(node -> !node.inbox.isEmpty()).findFirst().orElseThrow().deliver();
        }
        asked.timeOut();

        assertThat(asked.replies).hasSize(1);
        boolean isSuccess = asked.replies.getFirst() instanceof Reply.Int;
        if (isSuccess) {
            nodes.forEach(node -> assertThat(node.keys()).as(node.id).isEmpty());
            nodes.forEach(node -> node.isPaused = false);
            nodes.forEach(node -> node.ask("SETTAG new v t"));
            asked.settleCluster();
            nodes.forEach(node -> assertThat(node.keys()).as(node.id).containsExactly("new"));
        } else {
            assertThat(schedule).extracting(Event::action).containsAnyOf(Action.LOSE, Action.PAUSE);
            nodes.stream().filter(node -> node.keys().contains("old-" + node.id))
                    .forEach(node -> assertThat(asked.replies.toString()).contains("UNCONFIRMED", node.id));
        }
        Statistics.label("success").collect(isSuccess).coverage(seen -> {
            seen.check(true).percentage(share -> share > 10);
            seen.check(false).percentage(share -> share > 10);
        });
    }

    @Property(tries = 100)
    @Law("TAG-6")
    void aPausedMasterKeepsItsKeys(@ForAll("schedules") List<Event> schedule) {
        List<TagNode> nodes = invalidating();
        for (Event event : schedule) {
            TagNode node = nodes.get(event.node());
            List<String> before = node.keys();
            apply(event, nodes);
            if (node.isPaused) {
                assertThat(node.keys()).hasSameElementsAs(before);
            }
        }
    }

    private static List<TagNode> invalidating() {
        List<TagNode> nodes = TagNode.clusterOf(3);
        // Each master has exported a key long before, so a migration in the schedule is its second.
        for (TagNode node : nodes) {
            node.ask("SETTAG earlier v t");
            node.move("earlier", TagNode.clusterOf(1).getFirst());
            node.storage.pass(60_000);
        }
        nodes.forEach(node -> node.ask("SETTAG old-" + node.id + " v t"));
        assertThat(nodes.getFirst().ask("INVALIDATE t")).isEqualTo(Reply.NONE);
        return nodes;
    }

    private static void apply(Event event, List<TagNode> nodes) {
        TagNode node = nodes.get(event.node());
        TagNode next = nodes.get((event.node() + 1) % nodes.size());
        switch (event.action()) {
            case DELIVER -> node.deliver();
            case LOSE -> node.inbox.clear();
            case PAUSE -> node.isPaused = true;
            case RESUME -> {
                node.isPaused = false;
                node.module.beforeSleep();
            }
            case MIGRATE -> {
                if (!node.isPaused && !next.isPaused && node.keys().contains("old-" + node.id)) {
                    node.move("old-" + node.id, next);
                }
            }
        }
    }

    @Provide
    static Arbitrary<List<Event>> schedules() {
        Arbitrary<Action> actions = Arbitraries.frequency(Tuple.of(5, Action.DELIVER), Tuple.of(1, Action.LOSE),
                Tuple.of(2, Action.PAUSE), Tuple.of(2, Action.RESUME), Tuple.of(2, Action.MIGRATE));
        return Combinators.combine(actions, Arbitraries.of(0, 1, 2)).as(Event::new).list().ofMaxSize(12);
    }

    /// The state of another master, and the reason that an UNCONFIRMED error gives for it.
    enum Condition {
        HEALTHY(""), UNREACHABLE("unreachable"), DEMOTED("loading, or no longer a master"),
        REFUSING("refuses writes: MISCONF"), PAUSED("no answer");

        final String reason;

        Condition(String reason) {
            this.reason = reason;
        }
    }

    /// jqwik enumerates the 100 cases. An unreachable or demoted master without slots is taken for the former master of a
    /// failover, and need not confirm.
    @Property
    @Law("TAG-5")
    void theErrorNamesExactlyTheMastersThatDidNotConfirm(@ForAll Condition first, @ForAll Condition second,
            @ForAll boolean firstHasSlots, @ForAll boolean deletesKeys) {
        List<TagNode> nodes = TagNode.clusterOf(3);
        nodes.forEach(node -> node.ask("SETTAG k v t"));
        nodes.get(1).hasSlots = firstHasSlots;
        Map<TagNode, Condition> conditions = Map.of(nodes.get(1), first, nodes.get(2), second);
        List<String> unconfirmed = new ArrayList<>();
        conditions.forEach((node, condition) -> {
            node.isReachable = condition != Condition.UNREACHABLE;
            node.isReplica = condition == Condition.DEMOTED;
            node.isPaused = condition == Condition.PAUSED;
            node.refusal = Optional.of(Reply.error("MISCONF disk full")).filter(_ -> condition == Condition.REFUSING);
            if (condition != Condition.HEALTHY && (node.hasSlots || node.isReachable && !node.isReplica)) {
                unconfirmed.add("%s host:1 (%s)".formatted(node.id, condition.reason));
            }
        });
        TagNode asked = nodes.getFirst();
        Reply immediate = asked.ask(deletesKeys ? "invalidate t" : "tagdel t");
        asked.settleCluster();
        asked.timeOut();

        String reply = ReplyText.of(immediate.equals(Reply.NONE) ? asked.replies.getFirst() : immediate);
        assertThat(reply).startsWith(unconfirmed.isEmpty() ? "1" : "UNCONFIRMED");
        assertThat(Arrays.stream(reply.split("[:,] (?=node)")).skip(1)).containsExactlyInAnyOrderElementsOf(unconfirmed);
        conditions.forEach((node, condition) -> assertThat(node.ask("TAGCOUNT t")).as(node.id)
                .isEqualTo(Reply.integer(condition == Condition.HEALTHY ? 0 : 1)));
    }
}
