package readis.kit;

import java.io.PrintStream;
import java.util.UUID;
import readis.report.Report;

/// Prints to the log of a job. GitHub Actions executes the lines of that log that look like `::command::`.
///
/// @param isActive whether this is such a job; otherwise no command is printed
record WorkflowCommands(PrintStream log, boolean isActive) {

    static WorkflowCommands on(PrintStream log) {
        return new WorkflowCommands(log, "true".equals(System.getenv("GITHUB_ACTIONS")));
    }

    /// Prints lines that may quote a student's output. Commands are turned off until a token that no output can predict.
    void printText(String lines) {
        UUID token = UUID.randomUUID();
        log.print(isActive ? "::stop-commands::%s\n%s::%s::\n".formatted(token, lines, token) : lines);
    }

    /// Shows an error at its line of the commit.
    void annotate(CompileError error) {
        if (isActive) {
            String place = error.file().isEmpty() ? ""
                    : " file=%s,line=%s".formatted(property(error.file()), Math.max(1, error.line()));
            log.println("::error" + place + "::" + message(error.message()));
        }
    }

    private static String message(String text) {
        return Report.printable(text).replace("%", "%25").replace("\n", "%0A");
    }

    private static String property(String text) {
        return message(text).replace(":", "%3A").replace(",", "%2C");
    }
}
