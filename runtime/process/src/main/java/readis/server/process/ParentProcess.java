package readis.server.process;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// Status lines for a parent that waits for this server: the launcher's REPL, `--daemonize yes`, or a group of nodes.
///
/// They go straight to standard output, because the log may be in a file or switched off. Without a parent that has set
/// [#OPTION], nothing is written.
public final class ParentProcess {

    private static final String PROPERTY = "readis.parent";

    /// The JVM option by which a parent asks for the lines, followed by [#STAYS], [#GROUP] or [#LEAVES].
    public static final String OPTION = "-D" + PROPERTY + "=";
    /// The environment variable in which a group names its YAML file.
    public static final String GROUP_FILE = "READIS_GROUP_FILE";
    /// The parent goes on reading the server's output.
    public static final String STAYS = "stays";
    /// The parent stays, and has generated this server's configuration file, from which its next start reads the role.
    public static final String GROUP = "group";
    /// The parent exits once the server is ready.
    public static final String LEAVES = "leaves";
    /// Starts the line that follows the loading of the data.
    public static final String READY = "readis: ready on port ";

    private ParentProcess() {
    }

    /// Whether this server is the child of `--daemonize yes`.
    public static boolean leaves() {
        return LEAVES.equals(System.getProperty(PROPERTY));
    }

    /// Whether this server must save its role for the next start of its [group][#GROUP].
    public static boolean isGroup() {
        return GROUP.equals(System.getProperty(PROPERTY));
    }

    /// The YAML file from which this server's configuration file is generated, if it is a node of a group.
    public static Optional<Path> groupFile() {
        return Optional.ofNullable(System.getenv(GROUP_FILE)).map(Path::of);
    }

    /// Reports that the server accepts commands at `port`, which is 0 if there is only a Unix socket.
    public static void reportReady(int port) {
        output().ifPresent(output -> {
            output.println(READY + port);
            if (leaves()) {
                detach(output);
            }
        });
    }

    /// Reports that the server keeps running, because a shutdown could not save the data in `folder`.
    public static void reportFailedShutdown(Path folder) {
        output().ifPresent(output -> output.println("readis: cannot save the data in " + folder));
    }

    private static Optional<PrintStream> output() {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .map(_ -> new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8));
    }

    /// Closing a standard stream makes the JVM open `/dev/null` in its place.
    private static void detach(PrintStream output) {
        output.close();
        System.err.close();
        try {
            System.in.close();
        } catch (IOException _) {
            // Nothing reads it any more.
        }
    }
}
