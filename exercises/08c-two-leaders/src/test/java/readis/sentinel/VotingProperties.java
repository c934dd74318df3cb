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
        throw new UnsupportedOperationException("08c task 1: One vote per epoch");
    }
}
