package readis.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumSet;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;

/// Turns off the terminal driver's line editing, and restores the terminal when the process ends or is suspended.
///
/// JLine turns it off only while it reads a line. During a command the driver would take Backspace and Ctrl-D for itself,
/// and cut long lines.
///
/// @param found the modes to restore
record TerminalModes(Terminal terminal, KeyReader reader, Attributes found) {

    private static final int KILLED_BY_SIGQUIT = 131;
    /// Longer than a system call, and shorter than typing `fg`.
    private static final Duration SHORTEST_STOP = Duration.ofMillis(250);

    /// Takes over the terminal for the rest of the process's life.
    void takeOver() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::restoreAtExit));
        terminal.handle(Signal.QUIT, _ -> Thread.ofPlatform().start(() -> System.exit(KILLED_BY_SIGQUIT)));
        terminal.handle(Signal.TSTP, _ -> suspend());
        apply();
    }

    private void apply() {
        Attributes modes = new Attributes(found);
        modes.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.ECHO, LocalFlag.IEXTEN), false);
        terminal.setAttributes(modes);
        writeAtPrompt(KeyReader.BRACKETED_PASTE_ON);
    }

    private void restore() {
        writeAtPrompt(KeyReader.BRACKETED_PASTE_OFF);
        terminal.setAttributes(found);
    }

    private void restoreAtExit() {
        // Never released, so the editor cannot switch a mode on again.
        reader.lock().lock();
        try {
            restore();
        } catch (UncheckedIOException hungUp) {
            // There is no terminal left to restore.
        }
    }

    private void writeAtPrompt(String sequence) {
        if (reader.isReading() && !reader.isDumb()) {
            terminal.writer().append(sequence).flush();
        }
    }

    /// If the shell has already taken the terminal back, as under a launcher script, restoring it stops this process until
    /// `fg`. It must not stop a second time then.
    private void suspend() {
        reader.lock().lock();
        SignalHandler handler = terminal.handle(Signal.TSTP, SignalHandler.SIG_DFL);
        try {
            long start = System.nanoTime();
            restore();
            if (System.nanoTime() - start < SHORTEST_STOP.toNanos()) {
                new ProcessBuilder("/bin/sh", "-c", "kill -TSTP $PPID").start().onExit().join();
            }
        } catch (IOException noShell) {
            throw new UncheckedIOException(noShell);
        } finally {
            terminal.handle(Signal.TSTP, handler);
            reader.lock().unlock();
            apply();
        }
    }
}
