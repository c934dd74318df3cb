package readis.server.sentinel;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import readis.sentinel.SentinelAction.RunScript;
import readis.sentinel.SentinelEvent;

/// Runs a sentinel's scripts as child processes.
///
/// Owned by the command thread, which polls them on each tick.
final class SentinelScripts {

    /// The JVM reports termination by a signal as this number plus the signal's.
    private static final int SIGNALS = 128;

    private final Map<Long, Process> running = new HashMap<>();
    private final Consumer<SentinelEvent> events;

    SentinelScripts(Consumer<SentinelEvent> events) {
        this.events = events;
    }

    /// @param folder the working directory, against which a relative script path is resolved
    void run(RunScript wanted, Path folder) {
        List<String> command = new ArrayList<>(wanted.command());
        command.set(0, folder.resolve(command.getFirst()).toString());
        try {
            Process process = new ProcessBuilder(command).directory(folder.toFile()).redirectOutput(Redirect.INHERIT)
                    .redirectError(Redirect.INHERIT).start();
            process.getOutputStream().close();
            running.put(wanted.job(), process);
            events.accept(new SentinelEvent.ScriptStarted(wanted.job(), OptionalLong.of(process.pid())));
        } catch (IOException impossible) {
            events.accept(new SentinelEvent.ScriptStarted(wanted.job(), OptionalLong.empty()));
        }
    }

    void kill(long job) {
        running.get(job).destroyForcibly();
    }

    /// Reports the scripts that have exited.
    void collect() {
        Map<Long, Process> ended = new HashMap<>(running);
        ended.values().removeIf(Process::isAlive);
        running.keySet().removeAll(ended.keySet());
        ended.forEach((job, process) -> {
            int status = process.exitValue();
            events.accept(status > SIGNALS ? new SentinelEvent.ScriptEnded(job, 0, status - SIGNALS)
                    : new SentinelEvent.ScriptEnded(job, status, 0));
        });
    }
}
