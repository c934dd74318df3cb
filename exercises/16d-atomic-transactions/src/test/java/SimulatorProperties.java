import java.io.OutputStream;
import java.io.PrintStream;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;

/// Runs your simulator as `java Simulator SEED` does, with the seeds 1, 2, 3 and so on. A run fails if `main` throws.
class SimulatorProperties {

    private int seed;

    /// This is a property, and not a loop, so that the grader can give it more tries.
    @Property(tries = 50, generation = GenerationMode.RANDOMIZED)
    void noSeedFails() {
        seed++;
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
