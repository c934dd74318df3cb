package readis.server.rdb;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import readis.persistence.rdb.CorruptRdbException;

/// `./readis rdb FILE`: what is in an RDB file, byte by byte, key by key, or by type.
@CommandLine.Command(name = "rdb", sortOptions = false, description = "Inspect an RDB file.",
        footer = {"",
            "Prints an annotated hex dump by default. If the file is corrupt, the last line says so."})
public final class RdbCommand implements Callable<Integer> {

    @CommandLine.Parameters(paramLabel = "FILE", description = "The file, such as dump.rdb.")
    private Path file;

    @CommandLine.ArgGroup
    private Form form = new Form();

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;

    /// At most one of these.
    static final class Form {
        @CommandLine.Option(names = "--json", description = "Print the keys and values as JSON, one key per line.")
        private boolean json;

        @CommandLine.Option(names = "--summary", description = "Print the number of keys and bytes per type.")
        private boolean summary;
    }

    private final PrintStream out;
    private final PrintStream complaints;

    /// For a person at a terminal.
    public RdbCommand() {
        this(new PrintStream(new BufferedOutputStream(System.out), false, StandardCharsets.UTF_8), System.err);
    }

    /// @param out where the file is shown
    /// @param complaints where it is said what is wrong
    public RdbCommand(PrintStream out, PrintStream complaints) {
        this.out = out;
        this.complaints = complaints;
    }

    @Override
    public Integer call() {
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
            print(bytes);
            return CommandLine.ExitCode.OK;
        } catch (NoSuchFileException missing) {
            complaints.println("rdb: there is no " + file);
        } catch (CorruptRdbException broken) {
            out.flush();
            complaints.println("rdb: " + broken.getMessage());
        } catch (IOException failed) {
            out.flush();
            complaints.println("rdb: " + failed.getMessage());
        } finally {
            out.flush();
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    private void print(InputStream bytes) throws IOException {
        if (form.json) {
            new Listing(bytes, new JsonLines(out)).readAll();
        } else if (form.summary) {
            Summary summary = new Summary();
            new Listing(bytes, summary).readAll();
            out.print(summary.table());
        } else {
            try (HexDump dump = new HexDump(file, out)) {
                dump.print(bytes);
            }
        }
    }
}
