package readis.site.recording;

import java.util.List;
import java.util.Optional;

/// What an [Example] did.
///
/// @param steps in the order in which they began; empty if the example could not be recorded
/// @param problem why the run is incomplete or missing, as a sentence for the reader
/// @param failedStatement where the test was when it failed or was stopped: in a moment, if one was running
public record Recording(List<Step> steps, Optional<String> problem, Optional<Lines> failedStatement) {

    /// A run without a failed statement.
    public Recording(List<Step> steps, Optional<String> problem) {
        this(steps, problem, Optional.empty());
    }

    /// One execution of a statement, or the entry into a method.
    ///
    /// @param moment an index into the example's moments
    /// @param node the test's name for the server or client that runs; empty unless it has several
    public record Step(int moment, Lines lines, boolean isEntry, String node, List<Value> values) {
    }

    /// One value beside a statement.
    ///
    /// @param label a variable or a call as the source spells it, or words such as `returns` and `throws`
    /// @param text such as `3`, or `3 → 4` for a variable that the statement changed
    public record Value(String label, String text) {
    }

    static Recording missing(String reason) {
        return new Recording(List.of(), Optional.of("The example could not be recorded: " + reason));
    }
}
