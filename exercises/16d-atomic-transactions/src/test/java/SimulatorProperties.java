import java.io.OutputStream;
import java.io.PrintStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Shrinkable;

/// Runs your simulator as `java Simulator SEED` does. A run fails if `main` throws.
class SimulatorProperties {

    private int lastSeed;

    /// 1, 2, 3 and so on: the seeds that the chapter's simulator tries.
    @Provide
    Arbitrary<Integer> seeds() {
        return Arbitraries.fromGenerator(_ -> Shrinkable.unshrinkable(++lastSeed));
    }

    /// This is a property, and not a loop, so that the grader can give it more tries.
    @Property(tries = 50)
    void noSeedFails(@ForAll("seeds") int seed) {
        PrintStream console = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        try {
            Simulator.main(new String[] {String.valueOf(seed)});
        } catch (AssertionError | Exception failure) {
            throw new AssertionError("seed " + seed + ": " + failure, failure);
        } finally {
            System.setOut(console);
        }
    }
}
