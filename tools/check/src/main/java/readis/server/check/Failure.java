package readis.server.check;

import java.util.Optional;

/// How one run of steps failed.
///
/// @param step the index of the step that has failed
/// @param explanation what was wrong with that step
/// @param output what the program has printed
/// @param noStart present if the program accepted no connection in the whole run
record Failure(int step, Transcript transcript, String explanation, String output, Optional<NoStart> noStart) {

    Failure withOutput(String printed) {
        return new Failure(step, transcript, explanation, printed, noStart);
    }

    /// @param advice comes before the program's output
    String text(String advice) {
        return explanation + advice + (output.isBlank() ? "The program printed nothing.\n"
                : "The program's recent output:\n" + output.indent(2));
    }
}
