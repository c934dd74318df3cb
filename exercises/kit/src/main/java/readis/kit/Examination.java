package readis.kit;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// The grader's side of a child process that runs tests: gives it orders, hears what comes of them, and ends it when
/// it takes too long. A child that has died is replaced at the next order.
final class Examination implements AutoCloseable {

    private static final String END_OF_CHILD = "";
    private static final int MOST_SECONDS_TO_START = 60;
    private static final int WAITING = 3;
    private static final int LOOK_MS = 100;
    /// The seed of a build that tries the exercises themselves. A grading has none.
    private static final String SEED = "readis.seed";
    private static final List<String> OPTIONS = List.of("-Xmx512m", "-Xss16m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Xshare:auto", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Dorg.slf4j.simpleLogger.logFile=System.err");

    /// What became of an order.
    ///
    /// @param trouble what went wrong beside the tests: the end of the process, or that it never ended; empty when
    /// nothing
    record Result(List<Outcome> outcomes, String trouble) {
    }

    private final ClassPath classPath;
    private final Path folder;
    private final Gson gson = new Gson();
    private Process child;
    private boolean ready;
    private BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    /// @param folder where the child runs
    Examination(ClassPath classPath, Path folder) {
        this.classPath = classPath;
        this.folder = folder;
    }

    /// Runs the tests that `order` names, for so many seconds at most: of processor time, so that a machine which is busy
    /// with other things costs nobody a task; and in case that nothing happens at all, three times as long by the clock.
    Result run(Order order, int seconds) {
        List<Outcome> outcomes = new ArrayList<>();
        try {
            awaitStart();
            child.outputWriter(StandardCharsets.UTF_8).append(gson.toJson(order)).append('\n').flush();
            return new Result(outcomes, hear(outcomes, seconds));
        } catch (IOException ended) {
            return new Result(outcomes, "the JVM exited before the test started");
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /// Collects `outcomes` up to the end of the order. Gives what went wrong, or nothing.
    private String hear(List<Outcome> outcomes, int seconds) throws InterruptedException {
        long end = System.nanoTime() + WAITING * TimeUnit.SECONDS.toNanos(seconds);
        Duration busyEnd = cpuTime().plusSeconds(seconds);
        while (System.nanoTime() < end && cpuTime().compareTo(busyEnd) < 0) {
            String line = heard.poll(LOOK_MS, TimeUnit.MILLISECONDS);
            if (END_OF_CHILD.equals(line)) {
                return "the JVM exited during a test, with exit status " + child.waitFor();
            }
            if (line != null) {
                News news = gson.fromJson(line, News.class);
                if (news.isEnd()) {
                    return news.trouble();
                }
                outcomes.add(news.outcome());
            }
        }
        String place = Whereabouts.of(child);
        child.destroyForcibly().waitFor();
        return "timed out after %d s%s".formatted(seconds, place.isEmpty() ? "" : "; it was in " + place);
    }

    /// Lets the child start, while the caller has other things to do.
    void start() {
        if (child != null && child.isAlive()) {
            return;
        }
        ready = false;
        try {
            Files.createDirectories(folder);
            child = new ProcessBuilder(command()).directory(folder.toFile())
                    .redirectError(folder.resolve("stderr.txt").toFile()).start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        heard = lines;
        BufferedReader reader = child.inputReader(StandardCharsets.UTF_8);
        Thread.ofVirtual().name("examination").start(() -> listen(reader, lines));
    }

    /// How long a Java program takes to start is no affair of a task's.
    private void awaitStart() throws InterruptedException {
        start();
        if (!ready) {
            String trouble = hear(new ArrayList<>(), MOST_SECONDS_TO_START);
            if (!trouble.isEmpty()) {
                throw new KitException("the test JVM did not start: " + trouble);
            }
            ready = true;
        }
    }

    private List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.add("-D" + SEED + "=" + System.getProperty(SEED, ""));
        command.addAll(List.of("-cp", ClassPath.joined(classPath.others()), Examiner.class.getName()));
        classPath.house().forEach(entry -> command.add(entry.toString()));
        return command;
    }

    private static void listen(BufferedReader reader, BlockingQueue<String> lines) {
        try {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
            }
        } catch (IOException ended) {
            // The child was ended by this program.
        }
        lines.add(END_OF_CHILD);
    }

    /// How long the child has kept a processor busy; nothing where the system does not tell.
    Duration cpuTime() {
        return child == null ? Duration.ZERO : child.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        if (child != null) {
            child.destroyForcibly();
        }
    }
}
