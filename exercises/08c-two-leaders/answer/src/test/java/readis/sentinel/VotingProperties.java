package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// Your properties: the rules that a sentinel's votes obey for any sequence of requests.
///
/// Complete the first one, and add as many more as you like.
class VotingProperties {

    private static final int TRIES = 300;

    /// A candidate's request for a vote in an epoch.
    private record Question(long epoch, String candidate) {
    }

    @Provide
    static Arbitrary<List<Question>> questions() {
        return Combinators.combine(Arbitraries.longs().between(1, 5), Arbitraries.of("ann", "bob", "eve"))
                .as(Question::new).list().ofMinSize(2).ofMaxSize(10);
    }

    /// All replies that report a vote in the same epoch name the same candidate.
    @Property(tries = TRIES)
    void aSentinelVotesOnceInAnEpoch(@ForAll("questions") List<Question> questions) {
        ElectionHarness sentinel = new ElectionHarness();
        Map<Long, String> given = new HashMap<>();
        for (Question question : questions) {
            ElectionHarness.Vote vote = sentinel.ask(question.epoch(), question.candidate());
            assertThat(given.getOrDefault(vote.epoch(), vote.candidate())).isEqualTo(vote.candidate());
            given.put(vote.epoch(), vote.candidate());
        }
    }

    @Property(tries = TRIES)
    void aRestartChangesNoVote(@ForAll @IntRange(min = 1, max = 9) int epoch) {
        ElectionHarness sentinel = new ElectionHarness();
        sentinel.ask(epoch, "ann");
        sentinel.restart();
        assertThat(sentinel.ask(epoch, "bob").candidate()).isNotEqualTo("bob");
    }

    @Property(tries = TRIES)
    void whoKnowsOfALaterElectionVotesInNoEarlierOne(@ForAll @IntRange(min = 1, max = 9) int known,
            @ForAll @IntRange(min = 1, max = 9) int asked) {
        ElectionHarness sentinel = new ElectionHarness();
        sentinel.hear(known);
        if (asked < known) {
            assertThat(sentinel.ask(asked, "ann").candidate()).isNotEqualTo("ann");
        }
    }

    @Property(tries = TRIES)
    void toLeadTakesMoreThanHalf(@ForAll @IntRange(min = 1, max = 9) int all,
            @ForAll @IntRange(min = 1, max = 9) int votes) {
        if (votes <= all) {
            assertThat(ElectionHarness.leads(all, votes)).as("%d of %d", votes, all).isEqualTo(2 * votes > all);
        }
    }
}
