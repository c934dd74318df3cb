package readis.judge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The faults that one run of the [Nemesis] uses, and its random choices.
///
/// Each run leaves some out (*swarm testing*), because one fault often repairs what another has prepared: a restart clears
/// the stale state of a leader, and a healed network spreads the write that only a minority had.
final class Swarm {

    enum Feature {
        /// Old replies reach a candidate or a leader.
        OLD_REPLIES(70),
        /// Old requests reach followers.
        OLD_REQUESTS(40),
        /// The network heals for a moment.
        HEALING(40),
        /// Each leader ends with a burst of writes that only a minority receives, and soon leads again.
        RETURNS(35),
        /// An election ends after a few messages.
        SHORT_ELECTIONS(65),
        /// A candidate is paused in the middle of an election, while the leader goes on.
        PAUSES(50),
        /// Two nodes campaign at the same time, and messages that were held back arrive.
        DUELS(45),
        /// A replaced leader gets a majority again before it has learned of its successor.
        COMEBACKS(70),
        /// After an acknowledged write, one follower that has it is disturbed and then joins the nodes that lack it.
        OVERLAPS(70),
        /// Two nodes take turns as the leader, and neither gets a write to a majority.
        STALEMATES(50),
        /// Only the chosen candidate's clock runs, so it is the one that times out.
        STOPPED_CLOCKS(90),
        /// The run begins by finding out which of the next two features the protocol needs.
        CLOCK_PROBES(70),
        /// The clocks of the followers run too, for protocols that acknowledge or sync from a timer.
        FOLLOWER_TIMERS(25),
        /// The voters time out before an election, for protocols in which a node that has a leader refuses to vote.
        VOTER_TIMEOUTS(5),
        /// Power failures between events, which lose all that was not synced.
        REBOOTS(0),
        /// Power failures in the middle of a method.
        CRASHES(0),
        READS(0),
        SNAPSHOTS(0),
        /// The numbered commands of exercise 16c.
        REPEATS(0);

        /// The share of runs that have it. A feature with 0 belongs to a later task, and a scenario must ask for it.
        private final int percent;

        Feature(int percent) {
            this.percent = percent;
        }
    }

    private final RandomGenerator random;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);

    Swarm(RandomGenerator random, Set<Feature> required) {
        this.random = random;
        features.addAll(required);
        for (Feature feature : Feature.values()) {
            if (chance(feature.percent)) {
                features.add(feature);
            }
        }
        if (has(Feature.REBOOTS) && random.nextBoolean()) {
            features.add(Feature.CRASHES);
        }
    }

    /// Adds a feature that the protocol has turned out to need.
    void add(Feature feature) {
        features.add(feature);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    boolean sometimes(Feature feature, int percent) {
        return has(feature) && chance(percent);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /// Both bounds are included.
    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }
}
