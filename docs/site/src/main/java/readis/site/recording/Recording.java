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
    /// @param call the same for the steps of one call of a method, including the lambdas that it runs
    /// @param depth how many of the path's methods and lambdas are running
    public record Step(int moment, Lines lines, boolean isEntry, String node, List<Value> values, int call, int depth) {

        /// A step of the test itself.
        public Step(int moment, Lines lines, boolean isEntry, String node, List<Value> values) {
            this(moment, lines, isEntry, node, values, 0, 0);
        }
    }

    /// One value beside a statement.
    ///
    /// @param label a variable or a call as the source spells it, or words such as `returns` and `throws`
    /// @param text such as `3`, or `3 → 4` for a variable that the statement changed
    /// @param before the start of `text` that is known as the statement begins
    public record Value(String label, String text, String before) {

        /// A value that is known only when its statement has ended.
        public Value(String label, String text) {
            this(label, text, "");
        }
    }

    static Recording missing(String reason) {
        return new Recording(List.of(), Optional.of("The example could not be recorded: " + reason));
    }
}
