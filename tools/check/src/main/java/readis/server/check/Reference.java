package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import readis.protocol.Reply;
import readis.server.nodes.TemporaryFolder;

/// A Readis server that a stage compares the program with.
record Reference(Target server, TemporaryFolder folder, RecentOutput output) implements Closeable {

    /// Independent of `--timeout`: a slow start of Readis is not the program's fault.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// Starts Readis on the data of an RDB file.
    static Reference start(Checker checker, String snapshot) throws IOException {
        TemporaryFolder folder = TemporaryFolder.create();
        Files.writeString(folder.path().resolve("dump.rdb"), snapshot, StandardCharsets.ISO_8859_1);
        RecentOutput output = new RecentOutput();
        List<String> flags = List.of("--bind", Target.HOST, "--dir", folder.path().toString());
        return new Reference(new Target(checker.reference().start(flags, output), TIMEOUT), folder, output);
    }

    /// Waits until the snapshot is loaded.
    ///
    /// @throws StageFailure if Readis rejects it
    void awaitLoading() throws IOException {
        Deadline deadline = Deadline.after(TIMEOUT);
        try {
            while (ask(1, Resp.encode(List.of("DBSIZE"))) instanceof Reply.Error && deadline.allowsRetry()) {
                // The reply was LOADING.
            }
        } catch (IOException ended) {
            server.kill();
            throw new StageFailure("Readis cannot load the snapshot. It printed:\n" + output.text().indent(2));
        }
    }

    /// @throws IOException if Readis does not reply, for which the program is not to blame
    Reply ask(int client, String request) throws IOException {
        try {
            Received received = server.client(client).ask(request, Deadline.after(TIMEOUT));
            received.require("Its reply", actual -> actual);
            return received.reply();
        } catch (StageFailure failed) {
            throw new IOException("the Readis server for the comparison failed. " + failed.getMessage(), failed);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        folder.close();
    }
}
