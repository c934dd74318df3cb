package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.RespVersion;

/// Laws PUB-6 and PUB-7: clients that keep copies hear when one is out of date, and nothing else.
class TrackingProperties {

    private static final String SLEEP = Transcript.ROUND;

    @Property(tries = 500)
    @Law("PUB-6")
    void readersHearOfChanges(@ForAll("conversations") List<Step> steps) {
        boolean hasPushes = hearsWhatTheModelSays(steps);
        Statistics.label("somebody heard").collect(hasPushes);
        Statistics.label("somebody heard").coverage(seen -> seen.check(true).percentage(share -> share > 20));
    }

    @Property(tries = 500)
    @Law("PUB-7")
    void changesAreGatheredByPrefix(@ForAll("broadcasts") List<Step> steps) {
        boolean hasPushes = hearsWhatTheModelSays(steps);
        Statistics.label("somebody heard").collect(hasPushes);
        Statistics.label("somebody heard").coverage(seen -> seen.check(true).percentage(share -> share > 20));
    }

    /// Whether anybody heard anything.
    private static boolean hearsWhatTheModelSays(List<Step> steps) {
        Studio studio = new KeyStudio();
        TrackingModel model = new TrackingModel();
        List.of(1, 2, 3).forEach(client -> studio.speak(client, RespVersion.RESP3));
        boolean anything = false;
        for (Step step : steps) {
            if (step.line().equals(SLEEP)) {
                studio.messages().beforeSleep();
                model.sleep();
            } else {
                studio.ask(step.client(), step.line());
                model.take(step.client(), step.line());
            }
            for (int client = 1; client <= 3; client++) {
                List<Reply> heard = studio.heard(client);
                assertThat(heard).as("pushes to client %s after %s", client, step).withRepresentation(Transcript.REPLIES)
                        .isEqualTo(model.heard(client));
                anything |= !heard.isEmpty();
            }
        }
        return anything;
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return conversations("", " OPTIN", " OPTOUT", " NOLOOP", " OPTIN NOLOOP");
    }

    @Provide
    static Arbitrary<List<Step>> broadcasts() {
        return conversations(" BCAST PREFIX a", " BCAST PREFIX b", " BCAST PREFIX a NOLOOP");
    }

    private static Arbitrary<List<Step>> conversations(String... modes) {
        Arbitrary<String> key = Arbitraries.of("a", "b", "c");
        Arbitrary<String> lines = Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.of(modes).map(mode -> "CLIENT TRACKING ON" + mode)),
                Tuple.of(1, Arbitraries.of("CLIENT TRACKING OFF", "FLUSHALL")),
                Tuple.of(2, Arbitraries.of("CLIENT CACHING YES", "CLIENT CACHING NO", SLEEP)),
                Tuple.of(5, key.map(name -> "GET " + name)), Tuple.of(1, key.map(name -> "MGET c " + name)),
                Tuple.of(5, key.map(name -> "SET " + name + " x")), Tuple.of(2, key.map(name -> "DEL " + name)));
        return Step.conversations(lines);
    }
}
