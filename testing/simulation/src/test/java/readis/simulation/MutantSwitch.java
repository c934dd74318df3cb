package readis.simulation;

import java.util.BitSet;

/// What the mutated sources of [MutantSampleTest] call. All mutants are compiled in together and at most one is on (a
/// *mutant schema*), so one warm JVM serves them all.
public final class MutantSwitch {

    static final int NONE = -1;

    /// The mutants that would have changed a value since this was cleared. A run cannot find any other.
    static final BitSet REACHED = new BitSet();

    static int active = NONE;

    private MutantSwitch() {
    }

    public static boolean isOn(int mutant) {
        REACHED.set(mutant);
        return mutant == active;
    }

    public static boolean condition(int mutant, boolean forced, boolean value) {
        return value != forced && isOn(mutant) ? forced : value;
    }
}
