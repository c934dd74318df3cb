package readis.server.demo;

import java.io.Console;

/// Where a demonstration is shown.
final class Terminal {

    private Terminal() {
    }

    /// Whether a person looks on. Java 25 has no console at all when the input or the output is a file or a pipe; Error
    /// Prone knows only of Java 22, which had one.
    @SuppressWarnings("SystemConsoleNull")
    static boolean isThere() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
