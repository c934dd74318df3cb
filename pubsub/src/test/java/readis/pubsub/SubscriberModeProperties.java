package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.RespVersion;

/// Law PUB-3: in RESP2 who listens can only do what concerns listening, in RESP3 anything.
class SubscriberModeProperties {

    private static final Reply REFUSED = Reply.error("ERR Can't execute 'publish': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / "
            + "PING / QUIT / RESET are allowed in this context");

    @Property
    @Law("PUB-3")
    void whoListensInResp2CanOnlyListen(@ForAll("conversations") List<Step> steps) {
        Statistics.label("refused").collect(isRefusedWhileListening(steps));
        Statistics.label("refused").coverage(seen -> seen.check(true).percentage(share -> share > 20));
    }

    /// All steps are of one client, in RESP2 until it wants to publish in vain; then RESP3 lets it.
    private static boolean isRefusedWhileListening(List<Step> steps) {
        Studio studio = new Studio();
        RadioModel model = new RadioModel();
        boolean refused = false;
        for (Step step : steps) {
            if (step.line().equals(Step.LEAVE) || step.line().startsWith("PUBSUB")) {
                continue;
            }
            boolean publishes = step.line().startsWith("PUBLISH");
            boolean listens = model.listens(1);
            studio.speak(1, RespVersion.RESP2);
            Reply reply = studio.ask(1, step.line());
            if (publishes && listens) {
                assertThat(reply).as("%s in %s", step, steps).isEqualTo(REFUSED);
                studio.speak(1, RespVersion.RESP3);
                reply = studio.ask(1, step.line());
                refused = true;
            }
            if (!step.line().startsWith("SPUBLISH")) {
                assertThat(reply).as("%s in %s", step, steps).isEqualTo(model.ask(1, step.line()));
            }
        }
        return refused;
    }

    @Provide
    static Arbitrary<List<Step>> conversations() {
        return Step.conversations();
    }
}
