package readis.client;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import readis.protocol.Bytes;

/// The output of a [Mode], with a status line below it that shows how far the work is.
///
/// The status line goes to stderr, and only if that is a terminal, so scripts never see it. It first appears after half a
/// second, and is erased before any other output. Thread-safe.
final class Progress implements AutoCloseable {

    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String ERASE_LINE = "\r\033[K";

    private final Screen screen;
    private final boolean atTerminal;
    private final LongSupplier nanoTime;
    private long refreshedAt;
    private boolean isShown;

    Progress(Screen screen, boolean atTerminal, LongSupplier nanoTime) {
        this.screen = screen;
        this.atTerminal = atTerminal;
        this.nanoTime = nanoTime;
        this.refreshedAt = nanoTime.getAsLong();
    }

    /// Replaces the status line, unless it is recent. `format` is as for [String#format].
    synchronized void update(String format, Object... values) {
        if (atTerminal && nanoTime.getAsLong() - refreshedAt >= REFRESH_NANOS) {
            screen.err().print(ERASE_LINE + String.format(Locale.ROOT, format, values) + "\r");
            screen.err().flush();
            refreshedAt = nanoTime.getAsLong();
            isShown = true;
        }
    }

    /// Writes to stdout.
    synchronized void show(Bytes output) {
        erase();
        screen.show(output);
    }

    /// Writes a line to stdout.
    void showLine(String line) {
        show(Bytes.of(line + "\n"));
    }

    /// Writes a line to stderr.
    synchronized void printLine(String line) {
        erase();
        screen.tell(line);
    }

    private synchronized void erase() {
        if (isShown) {
            screen.err().print(ERASE_LINE);
            screen.err().flush();
            isShown = false;
        }
    }

    @Override
    public void close() {
        erase();
    }
}
