package readis.kit;

/// Graded simulator scripts. They are files, so that a student can also run one with `readis simulate --exercise`.
public final class Scripts {

    private Scripts() {
    }

    /// The text of `replays/NAME.txt` in the folder of the exercise that is being tested.
    public static String read(String name) {
        return Sources.read(Trial.exerciseFolder().resolve(Replays.SCRIPTS).resolve(name + ".txt"));
    }
}
