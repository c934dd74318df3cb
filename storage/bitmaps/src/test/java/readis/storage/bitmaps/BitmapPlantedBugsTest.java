package readis.storage.bitmaps;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by a test of its law.
@Tag("ci")
class BitmapPlantedBugsTest {

    @Test
    @Rejects("STO-60")
    void aBitRangeExcludesItsEnd() {
        PlantedBug.in(BitRange.class).replace("new BitRange(from, to + 1)", "new BitRange(from, to)")
                .assertCaughtBy(BitProperties.class, "bitcountCountsAndBitposFinds");
    }

    @Test
    @Rejects("STO-61")
    void anUnderflowSaturatesAtZero() {
        PlantedBug.in(IntegerType.class).replace("most() : least()", "most() : 0")
                .assertCaughtBy(BitfieldProperties.class, "computesWithIntegersOfAnyWidth");
    }

    @Test
    @Rejects("STO-62")
    void andIgnoresTheZerosAfterAShortSource() {
        PlantedBug.in(BitopCommand.class).replace("Arrays.fill(result, source.bytes(), result.length, (byte) 0);", "")
                .assertCaughtBy(BitopProperties.class, "combinesRowsBitByBit");
    }
}
