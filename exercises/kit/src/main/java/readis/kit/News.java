package readis.kit;

import java.util.List;

/// One line from the test JVM to the grader.
///
/// @param outcome null unless a test has ended
/// @param printed what the student's code printed since the last line
record News(Kind kind, Outcome outcome, String text, List<String> printed) {

    /// Marks the kit's lines, because the JVM writes its own warnings to the same stream.
    static final String PREFIX = "readis.kit ";

    enum Kind {
        /// A test has ended.
        TEST,
        /// The JVM is ready for the next order. The text says what went wrong outside the tests, if anything.
        READY,
        /// Like `READY`, but a thread is still running and would use up the next task's CPU time.
        BUSY,
        /// A signal, and not the student's code, is ending the JVM. `EXITING` follows.
        SIGNALLED,
        /// The JVM is exiting. The text says which method was running.
        EXITING
    }
}
