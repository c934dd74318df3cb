package readis.server.aof;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Scanner;
import readis.persistence.Disk;
import readis.persistence.FileDisk;
import readis.persistence.aof.LogWalk;
import readis.server.rdb.HexDump;

/// Cuts a file of the AOF off behind the last command, or transaction, that is whole (Redis: `redis-check-aof --fix`).
///
/// What stands behind a place that makes no sense may be good, and is lost all the same. So it first shows what would go and
/// asks, and then keeps a copy of the file as it was.
final class AofRepair {

    private final Disk disk = new FileDisk();
    private final Path file;
    private final PrintStream out;
    private final InputStream answers;

    /// @param answers where the person says `y`
    AofRepair(Path file, PrintStream out, InputStream answers) {
        this.file = file.toAbsolutePath();
        this.out = out;
        this.answers = answers;
    }

    /// True when the file is whole afterwards.
    boolean run() throws IOException {
        long size = disk.size(file);
        long whole = walk((_, _, _, _) -> { });
        if (whole == size) {
            out.println("The file is intact: there is nothing to fix.");
            return true;
        }
        try (HexDump dump = new HexDump(file, out)) {
            walk((from, to, depth, meaning) -> {
                if (from >= whole) {
                    dump.line(from, to, depth, meaning);
                }
            });
        }
        out.printf("The last %d of %d bytes would be cut off. Continue? [y/N]: ", size - whole, size);
        out.flush();
        if (!isConfirmed()) {
            out.println("Nothing has been changed.");
            return false;
        }
        Path copy = copy();
        cut(whole);
        out.printf("Done. Backup of the original: %s%n", copy);
        return true;
    }

    /// Shows `reader` all that can be read; returns how many bytes are whole.
    private long walk(LogWalk.Reader reader) throws IOException {
        try (InputStream bytes = new BufferedInputStream(disk.read(file))) {
            LogWalk walk = new LogWalk(bytes, reader);
            walk.walk();
            return walk.whole();
        }
    }

    private boolean isConfirmed() {
        Scanner lines = new Scanner(answers, StandardCharsets.UTF_8);
        return lines.hasNextLine() && lines.nextLine().strip().equalsIgnoreCase("y");
    }

    private Path copy() throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + ".backup");
        for (int number = 2; disk.exists(copy); number++) {
            copy = file.resolveSibling(file.getFileName() + ".backup-" + number);
        }
        Files.copy(file, copy);
        try (Disk.Output output = disk.append(copy)) {
            output.sync();
        }
        disk.syncDirectory(file.getParent());
        return copy;
    }

    private void cut(long whole) throws IOException {
        try (Disk.Output output = disk.append(file)) {
            output.truncate(whole);
            output.sync();
        }
    }
}
