package readis.server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.server.heap.HeapLimit;
import readis.storage.Database;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class HeapPlantedBugsTest {

    @ParameterizedTest
    @ValueSource(strings = {"expire", "xreadgroup"})
    @Rejects("SRV-84")
    void aGrowingCommandIsForgotten(String name) {
        PlantedBug.in(HeapLimit.class).replace("\"" + name + "\",", "")
                .assertCaughtBy(HeapCeilingProperties.class, "noCommandAddsData");
    }

    @ParameterizedTest
    @ValueSource(strings = {"theTotalIsTheSumAfterEveryCommand", "theTotalIsTheSumAfterSomeWrites"})
    @Rejects("STO-80")
    void aValueThatIsPutBackIsNotWeighedAgain(String property) {
        PlantedBug.in(Database.class).replace("follow(key, value);", "notePartDeadlines(key, value);")
                .assertCaughtBy(RunningTotalProperties.class, property);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"unsettled.add(last);|''|theTotalIsTheSumAfterEveryCommand",
        "forget(elastic);|settle();|aMoveOfTheLastMember"})
    @Rejects("STO-80")
    void theLedgerForgetsAValueThatIsStillToChange(String code, String bug, String property) {
        PlantedBug.in("readis.storage.Ledger").replace(code, bug).assertCaughtBy(RunningTotalProperties.class, property);
    }
}
