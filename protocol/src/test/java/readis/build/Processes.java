package readis.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// Starts a test's processes with a time limit, so that the test fails instead of hanging.
///
/// JUnit's `@Timeout` is not enough, because an interrupt does not end a read from a pipe. Killing the process does.
public final class Processes {

    /// Generous, because only a failing test waits this long, and a passing one may run on a loaded machine.
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /// How a process has ended, and its standard output unless that was redirected.
    public record Exit(int status, String output) {
    }

    private Processes() {
    }

    /// Runs a process to its end. Fails the test if that takes more than five minutes.
    public static Exit run(ProcessBuilder builder) throws IOException {
        return run(LIMIT, builder);
    }

    public static Exit run(Duration limit, ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        FutureTask<Exit> exit = new FutureTask<>(() -> {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Exit(process.waitFor(), output);
        });
        Thread.ofPlatform().daemon().start(exit);
        try {
            Await.await(limit, () -> "this process exits: " + String.join(" ", builder.command()), exit::isDone);
            return exit.resultNow();
        } finally {
            kill(process);
        }
    }

    /// Starts a process that the test talks to, and kills it after five minutes. That ends its output and `waitFor`.
    public static Process start(ProcessBuilder builder) throws IOException {
        return start(LIMIT, builder);
    }

    public static Process start(Duration limit, ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS).execute(() -> kill(process));
        return process;
    }

    /// Its descendants may hold the pipe open, so they are killed too. Killing by handle leaves the output readable.
    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
