package readis.server.aof;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import readis.persistence.FileFailure;
import readis.persistence.aof.LogWalk;
import readis.persistence.aof.ManifestWalk;
import readis.persistence.rdb.RdbVersion;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;
import readis.server.rdb.HexDump;

/// `./readis aof FILE`: what is in a file of the log, a line each command, or in its manifest.
@CommandLine.Command(name = "aof", sortOptions = false,
        description = "Inspect or repair an append-only file (AOF), or inspect its manifest.",
        footer = {"", "Prints an annotated hex dump. If the file is torn or corrupt, the last line says so.", "",
            "Stop the server before you fix a file."})
public final class AofCommand implements Callable<Integer> {

    private static final String PART_OF_AN_AOF = ".*\\.(aof|base\\.rdb|manifest)";

    @CommandLine.Parameters(paramLabel = "FILE", description = "The file, such as appendonlydir/appendonly.aof.1.incr.aof.")
    private Path file;

    @CommandLine.Option(names = "--fix", description = "Show the torn or corrupt tail, truncate it if you confirm, and "
            + "keep a backup. Given a manifest, repairs its last file.")
    private boolean fixes;

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;

    private final PrintStream out;
    private final PrintStream complaints;
    private final InputStream answers;

    /// For a person at a terminal.
    public AofCommand() {
        this(new PrintStream(new BufferedOutputStream(System.out), false, StandardCharsets.UTF_8), System.err, System.in);
    }

    /// For what asks nothing.
    public AofCommand(PrintStream out, PrintStream complaints) {
        this(out, complaints, InputStream.nullInputStream());
    }

    /// @param out where the file is shown
    /// @param complaints where it is said what is wrong
    /// @param answers what the person says when asked
    public AofCommand(PrintStream out, PrintStream complaints, InputStream answers) {
        this.out = out;
        this.complaints = complaints;
        this.answers = answers;
    }

    @Override
    public Integer call() {
        try {
            return (fixes ? fix() : print()) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (NoSuchFileException missing) {
            complaints.println("aof: there is no " + missing.getFile());
            listOtherFiles();
        } catch (IOException failed) {
            out.flush();
            complaints.println("aof: " + FileFailure.reason(failed));
        } finally {
            out.flush();
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    /// Each rewrite changes the numbers in the names, so a name that was right a moment ago may be gone.
    private void listOtherFiles() {
        File[] others = file.resolveSibling(".").toFile().listFiles((_, name) -> name.matches(PART_OF_AN_AOF));
        if (others != null && others.length > 0) {
            complaints.println("The AOF files in that folder are:");
            Stream.of(others).sorted().forEach(other -> complaints.println("  " + file.resolveSibling(other.getName())));
        }
    }

    private boolean print() throws IOException {
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file));
                HexDump dump = new HexDump(file, out)) {
            if (isManifest()) {
                return new ManifestWalk(bytes, dump::line).walk();
            }
            if (RdbVersion.isAtStartOf(bytes)) {
                dump.print(bytes);
                return true;
            }
            requireKnownFormat(file, bytes);
            return new LogWalk(bytes, dump::line).walk();
        }
    }

    private boolean isManifest() {
        return file.toString().endsWith(".manifest");
    }

    /// An AOF starts with a command or an annotation, or with the zeros that a crash can leave. Anything else may be intact.
    private static void requireKnownFormat(Path path, InputStream bytes) throws IOException {
        bytes.mark(ByteOrderMark.UTF_8.length());
        Bytes start = Bytes.owning(bytes.readNBytes(ByteOrderMark.UTF_8.length()));
        bytes.reset();
        if (ByteOrderMark.of(start) != ByteOrderMark.NONE) {
            throw new IOException(path + " starts with a byte-order mark. An AOF is binary, so the editor may have changed "
                    + "its values too: restore a backup, and use an editor that preserves bytes.");
        }
        int first = start.isEmpty() ? 0 : Byte.toUnsignedInt(start.at(0));
        if (first > 0 && first != '*' && first != '#') {
            throw new IOException(path + " has an unknown format: it starts with neither a command nor an RDB header. "
                    + "Check it with the tools of the server that wrote it.");
        }
    }

    private boolean fix() throws IOException {
        Path damaged = file;
        if (isManifest()) {
            String last = ManifestWalk.lastFile(Bytes.owning(Files.readAllBytes(file)))
                    .orElseThrow(() -> new IOException(file + " names no file that could be fixed"));
            damaged = file.resolveSibling(last);
        }
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(damaged))) {
            if (RdbVersion.isAtStartOf(bytes)) {
                throw new IOException(damaged + " is an RDB file, which truncation cannot repair. Check it with "
                        + "'readis rdb', and restore a backup if it is corrupt.");
            }
            requireKnownFormat(damaged, bytes);
        }
        return new AofRepair(damaged, out, answers).run();
    }
}
