import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Keeps the progress of a build that runs no tests in a file of one line, such as `12 of 49 modules`.
///
/// The launcher displays that line, because it also has to show the time before Maven runs this class.
final class BuildProgress {

    /// The launcher starts Maven in the clone's root.
    private static final Path FILE = Path.of("target", "build-progress");
    private static final long POLL_MILLIS = 500;
    /// Maven's library for downloads.
    private static final String DOWNLOADER = "org.eclipse.aether.connector.basic.BasicRepositoryConnector";

    private final MavenBuild build;
    private final AtomicInteger finished = new AtomicInteger();

    BuildProgress(MavenBuild build) {
        this.build = build;
    }

    void start() {
        build.afterEachModule(finished::incrementAndGet);
        build.repeat(POLL_MILLIS, this::write);
    }

    private void write() {
        String modules = finished + " of " + build.modules().size() + " modules";
        try {
            Files.writeString(FILE, modules + (isDownloading() ? ", downloading libraries" : "") + "\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// A running build accepts no further listener for downloads, so this looks at what its threads are doing.
    private static boolean isDownloading() {
        return Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(DOWNLOADER));
    }
}
