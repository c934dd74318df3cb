package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import readis.cluster.ElectionExplorer.Message;
import readis.laws.Law;

/// Election safety in every state that the [ElectionExplorer] reaches.
class ElectionExplorationTest {

    private final Set<String> outcomes = new TreeSet<>();

    @Test
    @Law("CLU-6")
    void noInterleavingElectsTwoReplicasInOneEpoch() {
        new ElectionExplorer().explore(1, this::check);
        assertThat(outcomes).contains("{}", "{4=[d]}", "{5=[e]}", "{4=[d], 5=[e]}", "{4=[e], 5=[d]}");
    }

    private void check(List<Message> sent) {
        Map<String, String> ballots = new HashMap<>();
        Map<Long, Set<String>> winners = new TreeMap<>();
        List<Message> votes = sent.stream().filter(message -> message.type() == MessageType.AUTH_ACK).toList();
        votes.forEach(vote -> assertThat(ballots.computeIfAbsent(vote.from() + vote.epoch(), _ -> vote.to()))
                .as("one vote per epoch: %s", sent).isEqualTo(vote.to()));
        sent.stream().filter(message -> message.type() == MessageType.PONG).forEach(claim -> {
            winners.computeIfAbsent(claim.epoch(), _ -> new TreeSet<>()).add(claim.from());
            assertThat(votes.stream().filter(vote -> vote.to().equals(claim.from()) && vote.epoch() == claim.epoch())
                    .map(Message::from).distinct().count()).as("the winner's votes: %s", sent).isGreaterThanOrEqualTo(2);
        });
        assertThat(winners.values()).as("one winner per epoch: %s", sent).allMatch(names -> names.size() == 1);
        outcomes.add(winners.toString());
    }
}
