package readis.server.admin;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the admin pages that their properties catch.
@Tag("ci")
class AdminMutantsTest {

    @Test
    @Rejects("SRV-21")
    void browsingCountsAsHits() {
        PlantedBug.in("CommandExecutor").replace("!client.isObserver()", "true")
                .assertCaughtBy("BrowsingMachineProperties");
    }

    @Test
    @Rejects("SRV-21")
    void aForeignKeyFailsTheListing() {
        PlantedBug.in("KeyPages").replace("isError(type, FOREIGN_KEY)", "false")
                .assertCaughtBy("BrowsingMachineProperties");
    }

    @Test
    @Rejects("SRV-21")
    void aNamespaceRevealsItsDatabaseNumber() {
        PlantedBug.in("AdminClient").replace("isConfined() ? 0 :", "")
                .assertCaughtBy("BrowsingMachineProperties");
    }

    @Test
    @Rejects("SRV-22")
    void escapesAreNotCounted() {
        PlantedBug.in("admin.Json").replace("ESCAPE_LENGTH = 6", "ESCAPE_LENGTH = 1")
                .assertCaughtBy("AdminLimitsProperties#aLargeStringArrivesWholeInBoundedPages");
    }

    @Test
    @Rejects("SRV-22")
    void theNewestRequestIsRefused() {
        PlantedBug.in("RequestThreads").replace("running.removeFirst().interrupt();",
                        "throw new IllegalStateException();")
                .assertCaughtBy("AdminLimitsProperties#stalledConnectionsDoNotBlockTheHealthCheck");
    }

    @Test
    @Rejects("SRV-14")
    void aPageEndsInsideACharacter() {
        PlantedBug.in("admin.Excerpt").replace("letterBefore(text, end))", "end)")
                .assertCaughtBy(PageCursorProperties.class, "thePiecesOfAStringAreTheString");
    }

    @Test
    @Rejects("SRV-14")
    void theLastItemGetsNoPage() {
        PlantedBug.in("KeyContents").replace("next < length ?", "next + 1 < length ?")
                .assertCaughtBy(PageCursorProperties.class, "thePagesOfAValueAreTheValue");
    }

    @Test
    @Rejects("SRV-14")
    void aPageCutsItsLastItem() {
        PlantedBug.in("admin.Excerpt").replace("left < 0 && shown.size() > 1", "false")
                .assertCaughtBy("AdminLimitsProperties#anItemThatFitsAPageArrivesWhole");
    }
}
