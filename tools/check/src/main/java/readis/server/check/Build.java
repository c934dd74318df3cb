package readis.server.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The shell command of `--build`. It runs once, before the first stage, so compiling does not count as time to start.
///
/// @param folder where the command runs
record Build(String command, Path folder, Duration timeout) {

    /// A compiler's first error matters most, and a build tool's last.
    private static final int FIRST_LINES = 40;
    private static final int LAST_LINES = 15;
    private static final int MAX_LINE_LENGTH = 300;
    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final int NOT_EXECUTABLE = 126;

    Build in(Path other) {
        return new Build(command, other, timeout);
    }

    /// Returns the compiler's message if the program does not compile.
    ///
    /// @throws IOException if the compiler is missing, was killed or took too long. The student may not be at fault, so
    ///     that must not become a score of 0.
    Optional<String> run() throws IOException {
        Output output = new Output();
        int status;
        try (ChildProcess process = ChildProcess.start(List.of("/bin/sh", "-c", command), folder, output)) {
            Deadline deadline = Deadline.after(timeout);
            while (process.exitStatus().isEmpty()) {
                if (!deadline.allowsRetry()) {
                    throw new IOException("the build did not end " + deadline.within() + ". If it needs longer, "
                            + "raise --timeout");
                }
            }
            status = process.exitStatus().orElseThrow();
        }
        if (status == 0) {
            return Optional.empty();
        }
        String text = output.text().isBlank() ? "It printed nothing, and exited with status " + status + "." : output.text();
        // The shell's own statuses: not executable, not found, and 128 plus a signal. A compiler may also use 255.
        if (status >= NOT_EXECUTABLE && status != 255) {
            throw new IOException("the command of --build could not run: " + text.lines().toList().getLast());
        }
        return Optional.of(text);
    }

    /// What the build prints, up to a limit.
    private static final class Output extends OutputStream {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] more, int offset, int length) {
            bytes.write(more, offset, Math.min(length, MAX_OUTPUT_BYTES - bytes.size()));
        }

        String text() {
            List<String> lines = bytes.toString(StandardCharsets.UTF_8).stripTrailing().lines().map(RecentOutput::plain)
                    .map(line -> line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "...")
                    .toList();
            return lines.size() <= FIRST_LINES + LAST_LINES ? String.join("\n", lines)
                    : String.join("\n", lines.subList(0, FIRST_LINES)) + "\n...\n"
                            + String.join("\n", lines.subList(lines.size() - LAST_LINES, lines.size()));
        }
    }
}
