package readis.server.check;

import java.util.Optional;

/// How one run of steps failed.
///
/// @param step the index of the step that has failed
/// @param explanation what was wrong with that step
/// @param output the excerpt of what the program has printed
/// @param noStart present if the program accepted no connection in the whole run
/// @param log all that was kept of the output
record Failure(int step, Transcript transcript, String explanation, String output, Optional<NoStart> noStart, String log) {

    /// For output that needs no shortening.
    Failure(int step, Transcript transcript, String explanation, String output, Optional<NoStart> noStart) {
        this(step, transcript, explanation, output, noStart, output);
    }

    Failure withOutput(String excerpt, String kept) {
        return new Failure(step, transcript, explanation, excerpt, noStart, kept);
    }

    /// @param advice comes before the program's output
    String text(String advice) {
        return explanation + advice + (log.isBlank() ? "The program printed nothing.\n"
                : "From the program's output:\n" + output.indent(2));
    }
}
