package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.ElectionExplorer.Election;
import readis.cluster.ElectionExplorer.Message;
import readis.laws.Law;

/// At most one replica wins an epoch. [BusProperties] checks this under random crashes and partitions.
class ElectionSafetyProperties {

    private static final Topology FAILED = Topology.SMALL.with("a master,fail - 1 0-1");

    enum Event { RESTART, TIME_PASSES, MASTER_ANSWERS, CANDIDATE_WINS, EARLIER_REQUEST, LATER_REQUEST }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-6")
    void noInterleavingElectsTwoReplicasInOneEpoch(@ForAll("elections") Election election) {
        Set<String> outcomes = new TreeSet<>();
        new ElectionExplorer(election).explore(sent -> {
            Map<Long, Set<String>> winners = winners(sent);
            outcomes.add(winners.toString());
            return secondVote(sent).or(() -> winners.entrySet().stream().filter(epoch -> epoch.getValue().size() > 1)
                    .findFirst().map(epoch -> "epoch " + epoch.getKey() + " must have one winner, but d and e have won"));
        });
        assertThat(outcomes).as("reachable winners, by epoch").contains("{}", "{4=[d]}", "{4=[e]}");
        if (election.epochs() > 1) {
            assertThat(outcomes).as("reachable winners, by epoch").contains("{4=[d], 5=[e]}", "{4=[e], 5=[d]}");
        }
    }

    /// Automatic and forced elections, an even number of voters, unreachable voters, and a master without slots.
    @Provide
    Arbitrary<Election> elections() {
        return Arbitraries.of(new Election(FAILED, List.of(), 1, 1),
                new Election(FAILED.with("b master,fail? - 2 2-3", "c master,fail - 3 4-5"), List.of("d"), 1, 0),
                new Election(FAILED.with("m master - 0 6"), List.of("d"), 1, 0),
                new Election(FAILED.with("x master - 0"), List.of("d"), 1, 0),
                new Election(Topology.SMALL, List.of("d", "e"), 2, 1));
    }

    private static Map<Long, Set<String>> winners(List<Message> sent) {
        return sent.stream().filter(message -> message.type() == MessageType.PONG).collect(Collectors.groupingBy(
                Message::epoch, TreeMap::new, Collectors.mapping(Message::from, Collectors.toCollection(TreeSet::new))));
    }

    private static Optional<String> secondVote(List<Message> sent) {
        Map<String, String> ballots = new HashMap<>();
        for (Message vote : sent) {
            if (vote.type() == MessageType.AUTH_ACK
                    && !ballots.computeIfAbsent(vote.from() + vote.epoch(), _ -> vote.to()).equals(vote.to())) {
                return Optional.of("%s must vote once in epoch %s, but has voted for d and e"
                        .formatted(vote.from(), vote.epoch()));
            }
        }
        return Optional.empty();
    }

    /// Two majorities share a voter, here `b`, so two winners need a second vote. The voter may crash just as its first vote
    /// leaves, and the vote may be the only change that it has to save.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-6")
    void noEventFreesAVote(@ForAll boolean knowsEpoch, @ForAll boolean isForced, @ForAll boolean crashesAtOnce,
            @ForAll("events") List<Event> events) {
        ScriptedNode first = new ScriptedNode("b", FAILED);
        first.from("d").epoch(knowsEpoch ? 5 : 3).send(MessageType.PING);
        List<String> filesAtSend = new ArrayList<>();
        first.onFlush = () -> filesAtSend.add(first.file);
        first.from("d").epoch(5).forced(isForced).send(MessageType.AUTH_REQUEST);
        assertThat(first.recipients(MessageType.AUTH_ACK)).as("the first vote of b in epoch 5").containsExactly("d");

        ScriptedNode voter = crashesAtOnce ? new ScriptedNode(filesAtSend.getFirst()) : first;
        for (Event event : events) {
            voter = after(event, voter);
        }
        voter.advance(2 * ScriptedNode.TIMEOUT);
        voter.from("e").epoch(5).forced(isForced).send(MessageType.AUTH_REQUEST);
        assertThat(Collections.frequency(voter.recipients(MessageType.AUTH_ACK), "e"))
                .as("votes for e, when b votes for d in epoch 5, the events happen, and e asks in epoch 5").isEqualTo(0);
    }

    @Provide
    Arbitrary<List<Event>> events() {
        return Arbitraries.of(Event.class).list().ofMaxSize(2);
    }

    private static ScriptedNode after(Event event, ScriptedNode voter) {
        switch (event) {
            case RESTART -> {
                return new ScriptedNode(voter.file);
            }
            case TIME_PASSES -> voter.tick(10 * ScriptedNode.TIMEOUT);
            case MASTER_ANSWERS -> voter.from("a").send(MessageType.PONG);
            case CANDIDATE_WINS -> voter.from("d").asMaster().claiming(5, 0, 1).send(MessageType.PONG);
            case EARLIER_REQUEST -> voter.from("d").epoch(4).send(MessageType.AUTH_REQUEST);
            case LATER_REQUEST -> voter.from("d").epoch(6).send(MessageType.AUTH_REQUEST);
        }
        return voter;
    }
}
