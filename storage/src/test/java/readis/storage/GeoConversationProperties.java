package readis.storage;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// The laws of all commands, for conversations about positions.
class GeoConversationProperties {

    @Property(tries = 500)
    @Law("STO-7")
    void replayLeadsToTheSamePositions(@ForAll("conversations") List<Step> conversation) {
        ReplayLaw.replaysAlike(conversation, Rooms.STORAGE);
    }

    @Property(tries = 500)
    @Law("STO-8")
    void errorsMoveNobody(@ForAll("conversations") List<Step> conversation) {
        RefusalProperties.errorsChangeNothing(conversation, Rooms.STORAGE);
    }

    @Property(tries = 500)
    @Law("STO-9")
    void everyChangeOfAPositionIsAnnounced(@ForAll("conversations") List<Step> conversation) {
        SortedSetConversationProperties.announces(conversation, Rooms.STORAGE);
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return StepArbitraries.conversations(GeoSteps.steps());
    }
}
