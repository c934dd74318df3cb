package readis.kit;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The last lines that the student's code printed, on standard output or standard error. The server's log is left out.
final class StudentOutput {

    private static final int MAX_BYTES = 2048;
    private static final int MAX_LINES = 20;
    private static final StackWalker STACK = StackWalker.getInstance(
            Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.DROP_METHOD_INFO));

    private final byte[] ring = new byte[MAX_BYTES];
    private long written;
    private volatile List<String> locations = List.of();

    /// @param urls the folders from which the student's classes are loaded
    void captureFrom(List<String> urls) {
        locations = urls;
    }

    /// A stream that records the student's writes, and passes all writes on to `next`.
    PrintStream stream(PrintStream next) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                next.write(bytes, from, length);
                if (isCalledByStudent()) {
                    append(bytes, from, length);
                }
            }
        }, true, StandardCharsets.UTF_8);
    }

    /// [Trial] repeats what the student's tests printed in its own process.
    private boolean isCalledByStudent() {
        Class<?> caller = STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> !type.getModule().isNamed() && type.getNestHost() != StudentOutput.class)
                .findFirst().orElse(Object.class));
        CodeSource source = caller.getProtectionDomain().getCodeSource();
        return caller == Trial.class || source != null && locations.contains(String.valueOf(source.getLocation()));
    }

    private synchronized void append(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            ring[(int) (written++ % MAX_BYTES)] = bytes[i];
        }
    }

    /// Returns the end of what was printed since the last call.
    synchronized List<String> take() {
        byte[] tail = new byte[(int) Math.min(written, MAX_BYTES)];
        for (int i = 0; i < tail.length; i++) {
            tail[i] = ring[(int) ((written - tail.length + i) % MAX_BYTES)];
        }
        List<String> lines = new String(tail, StandardCharsets.UTF_8).lines().toList();
        boolean isCut = written > MAX_BYTES || lines.size() > MAX_LINES;
        written = 0;
        return !isCut ? lines : Stream.concat(Stream.of("... (earlier output omitted)"),
                lines.stream().skip(Math.max(0, lines.size() - MAX_LINES))).toList();
    }
}
