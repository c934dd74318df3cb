package readis.site;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.persistence.FileDisk;
import readis.persistence.FileTrees;

/// An installed Chromium or Chrome, which prints a page to PDF without opening a window.
record Chromium(Path program) {

    /// Chrome comes first: Ubuntu denies the sandbox to a Chromium that did not come from one of its packages.
    static final List<String> NAMES =
            List.of("google-chrome", "google-chrome-stable", "chromium", "chromium-browser", "chrome");
    private static final List<String> MAC_APPLICATIONS =
            List.of("Google Chrome.app/Contents/MacOS/Google Chrome", "Chromium.app/Contents/MacOS/Chromium");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// The first one on the PATH, or else among the applications of macOS.
    static Optional<Chromium> find() {
        return find(System.getenv().getOrDefault("PATH", ""), Path.of("/Applications"));
    }

    static Optional<Chromium> find(String path, Path applications) {
        Stream<Path> onPath = Stream.of(path.split(File.pathSeparator, -1)).filter(folder -> !folder.isEmpty())
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)));
        return Stream.concat(onPath, MAC_APPLICATIONS.stream().map(applications::resolve))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst().map(Chromium::new);
    }

    /// Replaces `pdf` only if the browser succeeds.
    void print(Path page, Path pdf) throws IOException, InterruptedException {
        if (Files.isRegularFile(pdf.getParent())) {
            throw new NotDirectoryException(pdf.getParent().toString());
        }
        // Beside the PDF, because a browser installed as a snap cannot see the system's temporary folder.
        Path work = Files.createTempDirectory(Files.createDirectories(pdf.getParent()), "printing");
        try {
            Path draft = work.resolve("book.pdf");
            Path log = work.resolve("log");
            boolean succeeded = run(command(page, draft, System.getProperty("user.name")), log);
            if (!succeeded || !Files.exists(draft)) {
                throw new IOException("%s wrote no PDF. Its output:%n%s".formatted(program, Files.readString(log).strip()));
            }
            new FileDisk().rename(draft, pdf);
        } finally {
            FileTrees.cleanUp(work);
        }
    }

    /// Chromium refuses to start its sandbox as root, as in a container. Every other user keeps it.
    List<String> command(Path page, Path pdf, String user) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "--headless", "--no-pdf-header-footer",
                "--generate-pdf-document-outline", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync",
                "--user-data-dir=" + pdf.resolveSibling("profile"), "--print-to-pdf=" + pdf));
        if (user.equals("root")) {
            command.add("--no-sandbox");
        }
        command.add(page.toUri().toString());
        return command;
    }

    private boolean run(List<String> command, Path log) throws IOException, InterruptedException {
        Process browser = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (!browser.waitFor(TIMEOUT)) {
                throw new IOException("%s did not finish in %s minutes.".formatted(program, TIMEOUT.toMinutes()));
            }
            return browser.exitValue() == 0;
        } finally {
            browser.descendants().forEach(ProcessHandle::destroyForcibly);
            browser.destroyForcibly();
        }
    }
}
