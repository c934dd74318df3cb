package readis.storage.lists;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class ListPlantedBugsTest {

    @Test
    @Rejects("STO-9")
    void anEmptiedListIsDeletedWithoutAnEvent() {
        PlantedBug.in(Lists.class).replace("database.announce(Kind.GENERIC, \"del\", key);", "")
                .assertCaughtBy(ListMachineProperties.class, "everyChangeIsAnnounced");
    }

    @Test
    @Rejects("STO-22")
    void aCopySharesItsNodes() {
        PlantedBug.in(Node.class).replace("new Packed(pack.copy())", "new Packed(pack)")
                .assertCaughtBy(ListValueProperties.class, "isAList");
    }

    @Test
    @Rejects("STO-23")
    void aFullNodeTakesOneMoreElement() {
        PlantedBug.in(NodeLimit.class).replace("packed.size() + 1L", "packed.size()")
                .assertCaughtBy(ListValueProperties.class, "keepsItsNodesInBounds");
    }

    @Test
    @Rejects("STO-24")
    void aListBecomesAListpackAsSoonAsItFits() {
        PlantedBug.in(NodeLimit.class).replace("elements <= mostElements() / 2", "elements <= mostElements()")
                .assertCaughtBy(ListEncodingProperties.class, "turnsOverAtTheLimitAndBackAtTheHalf");
    }

    @Test
    @Rejects("STO-25")
    void lremIgnoresTheDirection() {
        PlantedBug.in(ElementCommands.class).replace("count < 0 ? ListEnd.LEFT : ListEnd.RIGHT", "ListEnd.RIGHT")
                .assertCaughtBy(ListMachineProperties.class, "answersAsAMapOfListsDoes");
    }

    @Test
    @Rejects("STO-26")
    void aClientBlocksOnItsFirstKeyOnly() {
        PlantedBug.in(PopCommands.class)
                .replace("new Wait(database.index(), keys,", "new Wait(database.index(), keys.subList(0, 1),")
                .assertCaughtBy(WaitingProperties.class, "whoWaitsIsServedInTurn");
    }

    @Test
    @Rejects("STO-80")
    void aRemovedNodeIsStillCounted() {
        PlantedBug.in(Quicklist.class).replace("nodesWeight -= node.weight();", "")
                .assertCaughtBy(ListCasesTest.class, "everyRowMatchesItsRecordingFromRedis");
    }
}
