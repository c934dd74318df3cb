package readis.persistence.snapshot;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;
import readis.storage.listpack.Listpack;

@Tag("ci")
class SharingPlantedBugsTest {

    @Test
    @Rejects("PER-40")
    void aListpackThatChangesItsSharedArray() {
        PlantedBug.in(Listpack.class).replace("array = array.clone();", "")
                .assertCaughtBy(LargeValueSnapshotProperties.class, "showsOneMoment");
    }

    @Test
    @Rejects("PER-40")
    void aValueThatChangesBetweenItsPieces() {
        PlantedBug.in(Snapshot.class).replace("unfinished.equals(Optional.of(entry))", "due")
                .assertCaughtBy(LargeValueSnapshotProperties.class, "aValueMayChangeAfterAnyStep");
    }
}
