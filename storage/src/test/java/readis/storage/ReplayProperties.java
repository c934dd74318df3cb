package readis.storage;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// What a log or a replica hears is enough to become equal, and is nothing too much.
class ReplayProperties {

    @Property(tries = 500)
    @Law("STO-7")
    @StatisticsReport(onFailureOnly = true)
    void replayLeadsToTheSameKeyspace(@ForAll("conversations") List<Step> conversation) {
        boolean someoneDied = ReplayLaw.replaysAlike(conversation, Rooms.STORAGE);
        Statistics.label("a key died").collect(someoneDied);
        Statistics.label("a key died").coverage(died -> died.check(true).percentage(share -> share >= 10));
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StepArbitraries.conversationsOnTopics(StepArbitraries.stepsAndMistakes());
    }
}
