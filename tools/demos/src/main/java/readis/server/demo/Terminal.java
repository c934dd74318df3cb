package readis.server.demo;

import java.io.Console;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// The terminal on which a demo runs.
final class Terminal {

    private static final Scanner INPUT = new Scanner(System.in, StandardCharsets.UTF_8);

    private Terminal() {
    }

    /// Whether input and output are a terminal. Java 25 returns no console when either is redirected; Error Prone assumes
    /// Java 22, which always returned one.
    @SuppressWarnings("SystemConsoleNull")
    static boolean isThere() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /// Waits for a line of input. Another thread reads it, because a read from standard input cannot be interrupted.
    ///
    /// @throws EOFException at the end of input (Ctrl-D)
    static void awaitEnter() throws EOFException, InterruptedException {
        BlockingQueue<Boolean> gotLine = new ArrayBlockingQueue<>(1);
        Thread.ofPlatform().daemon().start(() -> gotLine.add(INPUT.findWithinHorizon("\n", 0) != null));
        if (!gotLine.take()) {
            throw new EOFException();
        }
    }
}
