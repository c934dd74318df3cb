package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import readis.docs.Page.Fence;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Runs the fences of a [Stage] one after the other, over sockets, against servers that it starts.
final class StageRunner {

    /// A server that runs.
    private interface Host extends AutoCloseable {
        WireClient connect();

        void pass(Duration time);

        @Override
        void close();
    }

    private interface HostMaker {
        Host start(String[] settings);
    }

    private final Stage stage;
    private final Path folder;
    private final String server;
    private final HostMaker maker;
    private Host host;

    private StageRunner(Stage stage, Path folder, String server, HostMaker maker) {
        this.stage = stage;
        this.folder = folder;
        this.server = server;
        this.maker = maker;
    }

    /// Runs it on Readis, with files in the empty `folder`, and a clock that is turned by hand.
    static void runOnReadis(Stage stage, Path folder) {
        new StageRunner(stage, folder, "Readis", Readis::new).run();
    }

    /// Runs it on a real redis-server, unless it would need a clock.
    static void runOnOracle(Stage stage, Path folder) {
        if (!stage.turnsTheClock() && Oracle.isThere()) {
            new StageRunner(stage, folder, "redis-server", Redis::new).run();
        }
    }

    private void run() {
        start("");
        try {
            stage.fences().forEach(this::take);
        } finally {
            host.close();
        }
    }

    private void take(Fence fence) {
        switch (fence.info()) {
            case "start" -> {
                host.close();
                start(fence.text());
            }
            case "transcript" -> TranscriptRunner.run(Transcript.parse(stage.page(), fence.line() + 1,
                    fence.lines().stream().map(this::inFolder).toList()), server, host::connect, host::pass);
            case "files" -> checkFiles(fence.lines());
            default -> throw new IllegalArgumentException(stage + ": unknown fence: " + fence.info());
        }
    }

    private void start(String settings) {
        host = maker.start(settings.isEmpty() ? new String[0] : inFolder(settings).split("\\s+"));
        String ready = settings.contains("--appendonly yes") ? "aof_enabled:1" : "loading:0";
        try (WireClient client = host.connect()) {
            await(() -> {
                String report = client.call("INFO persistence").toString();
                return report.contains(ready) && report.contains("loading:0");
            });
        }
    }

    private String inFolder(String text) {
        return text.replace("{folder}", folder.toString());
    }

    /// A name at the margin must be there; what is indented below it is all that it holds.
    private void checkFiles(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            Path file = folder.resolve(lines.get(i));
            assertThat(file).as("%s, %s", stage, server).exists();
            List<String> inside = lines.subList(i + 1, lines.size()).stream()
                    .takeWhile(line -> line.startsWith(" ")).map(String::strip).toList();
            if (!inside.isEmpty()) {
                assertThat(text(file)).as("%s, %s: %s", stage, server, file).isEqualTo(inside);
            }
            i += inside.size();
        }
    }

    private static List<String> text(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).replace("\r\n", " ");
            return Stream.of(text.split("\n")).map(String::strip).toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static final class Readis implements Host {
        private final TestServer server;

        Readis(String[] settings) {
            server = TestServer.start(settings);
        }

        @Override
        public WireClient connect() {
            return server.connect();
        }

        @Override
        public void pass(Duration time) {
            server.clock().advance(time);
        }

        @Override
        public void close() {
            server.close();
        }
    }

    private static final class Redis implements Host {
        private final Oracle server;

        Redis(String[] settings) {
            server = Oracle.start(settings);
        }

        @Override
        public WireClient connect() {
            return server.connect();
        }

        @Override
        public void pass(Duration time) {
            throw new IllegalStateException("nobody turns the clock of a real server by " + time);
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
