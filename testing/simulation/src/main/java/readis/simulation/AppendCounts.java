package readis.simulation;

/// How many appends of `load` a server acknowledged, and how many of those are missing at the end of the run.
public record AppendCounts(long acknowledged, long lost) {

    static final AppendCounts NONE = new AppendCounts(0, 0);

    AppendCounts plus(AppendCounts other) {
        return new AppendCounts(acknowledged + other.acknowledged, lost + other.lost);
    }

    /// One line of output, or nothing if no append was acknowledged, as in a script without `load`.
    String report() {
        if (acknowledged == 0) {
            return "";
        }
        return "The clients' appends: %s acknowledged, %s of them lost.%n".formatted(acknowledged, lost);
    }
}
