package readis.report.run;

/// What the runs have found out about the test of a hidden task, as `doubts.json` stores it.
///
/// @param test the hash of the test's files. The state says nothing about another version of the test
/// @param error one of the compiler's; empty if the test has compiled
record HiddenTask(String test, State state, String error) {

    enum State {
        /// With at least one submission.
        COMPILED,
        IN_DOUBT,
        /// The instructor has accepted the zeros.
        SETTLED
    }

    static HiddenTask compiled(String test) {
        return new HiddenTask(test, State.COMPILED, "");
    }

    boolean isInDoubt() {
        return state == State.IN_DOUBT;
    }

    boolean isComplete() {
        return test != null && state != null && error != null;
    }

    HiddenTask settled() {
        return new HiddenTask(test, State.SETTLED, error);
    }
}
