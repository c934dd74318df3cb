package readis.server.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The CPU time that each thread of a process has used so far, from Linux's `/proc`. Java's own measure covers only a
/// whole process, so it includes the JIT compiler, and it counts in steps of 10 ms.
record ThreadTimes(Map<Task, Long> nanos) {

    /// Linux's term for a thread.
    record Task(Path folder, boolean isCompiler) {
    }

    /// @param process its folder, such as `/proc/42`
    static ThreadTimes read(Path process) throws IOException {
        Map<Task, Long> nanos = new HashMap<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path folder : folders) {
                try {
                    // Linux cuts a name such as "C2 CompilerThread0" to 15 characters.
                    Task task = new Task(folder, Files.readString(folder.resolve("comm")).contains("CompilerThre"));
                    nanos.put(task, Long.parseLong(Files.readString(folder.resolve("schedstat")).split(" ", 2)[0]));
                } catch (IOException _) {
                    // The thread has ended since the folder was listed.
                }
            }
        }
        return new ThreadTimes(nanos);
    }

    /// The nanoseconds that all threads but the JIT compiler's have used since `earlier`.
    long workSince(ThreadTimes earlier) {
        return since(earlier, false);
    }

    /// The nanoseconds that the JIT compiler has used since `earlier`.
    long compilationSince(ThreadTimes earlier) {
        return since(earlier, true);
    }

    private long since(ThreadTimes earlier, boolean isCompiler) {
        return nanos.keySet().stream().filter(task -> task.isCompiler() == isCompiler)
                .mapToLong(task -> nanos.get(task) - earlier.nanos.getOrDefault(task, 0L)).sum();
    }
}
