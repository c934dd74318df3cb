package readis.storage.geo;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class GeoPlantedBugsTest {

    @Test
    @Rejects("STO-70")
    void aPositionIsReadFromTheEdgeOfItsCell() {
        PlantedBug.in(Cell.class).replace("(west() + east()) / 2", "west()")
                .assertCaughtBy(PositionProperties.class, "aPositionIsStoredAsItsCellAndReadAsTheMiddleOfThat");
    }

    @Test
    @Rejects("STO-71")
    void aCellIncludesTheFirstScoreOfTheNext() {
        PlantedBug.in(Cell.class).replace("bits() + 1 << shift, true", "bits() + 1 << shift, false")
                .assertCaughtBy(CellProperties.class, "aCellHasTheScoresOfThosePositionsThatAreInIt");
    }

    @Test
    @Rejects("STO-72")
    void theEasternCellsAreNotSearched() {
        PlantedBug.in(Coverage.class).replace("center.east() > east", "center.east() < east")
                .assertCaughtBy(SearchProperties.class, "aSearchFindsWhoIsInside");
    }

    @Test
    @Rejects("STO-73")
    void aGeohashUsesTheMapWithoutPoles() {
        PlantedBug.in(GeoCommands.class).replace("Cell.FINEST, POLE)", "Cell.FINEST)")
                .assertCaughtBy(GeohashProperties.class, "theLettersLeadToThePosition");
    }
}
