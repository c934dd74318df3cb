package readis.site;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// Writes the site: the pages first, then the sources and folders that they link, and those that these link.
public final class Book {

    private static final String COLOURS = "/META-INF/resources/webjars/highlightjs/%s/highlight.min.js";
    private static final String COLOURS_FACTS = "/META-INF/maven/org.webjars/highlightjs/pom.properties";

    private final Project project;
    private final Map<Path, BookPage> pages = new HashMap<>();
    private final Links links;
    private final Contents contents;
    private final Frame frame;
    private Path target;
    private int files;

    /// The book of `project`.
    public Book(Project project) {
        this.project = project;
        project.pages().forEach(file -> pages.put(file, Markdown.read(file, project.read(file))));
        links = new Links(project, pages);
        contents = new Contents(pages, project.modules());
        frame = new Frame(contents);
    }

    /// Writes it into a folder, which is made if need be; gives the number of files.
    ///
    /// @throws DeadLinksException when a page links what is not there; then nothing has been written
    /// @throws FileAlreadyExistsException if the folder holds something other than a book
    public int write(Path folder) throws IOException {
        target = folder;
        files = 0;
        contents.sequence().forEach(links::turn);
        links.requireNoneDead();
        requireOwnFolder();
        writeAssets();
        Runs runs = new Runs();
        for (BookPage page : contents.sequence()) {
            runs.embed(page);
            write(page.address(), frame.around(page, Markdown.html(page)));
        }
        for (Map.Entry<Path, String> viewer : runs.viewers().entrySet()) {
            write(viewer.getKey(), viewer.getValue());
        }
        for (Optional<Path> next = links.nextUnwritten(); next.isPresent(); next = links.nextUnwritten()) {
            writeLinked(next.get());
        }
        for (Path picture : links.pictures()) {
            write(Address.ofPicture(picture), project.bytes(picture));
        }
        return files;
    }

    /// The folder must be new, empty apart from hidden files such as `.git`, or an earlier book. A book is recognized by its
    /// assets, which are written first.
    private void requireOwnFolder() throws IOException {
        boolean isBook = Stream.of("site.css", "site.js", "highlight.js", "search.js")
                .allMatch(name -> Files.exists(target.resolve("assets").resolve(name)));
        try (Stream<Path> entries = Files.list(Files.createDirectories(target))) {
            if (!isBook && entries.anyMatch(entry -> !entry.getFileName().toString().startsWith("."))) {
                throw new FileAlreadyExistsException(target.toString());
            }
        }
    }

    private void writeLinked(Path file) throws IOException {
        if (project.isFolder(file)) {
            Path address = Address.ofFolder(file);
            StringBuilder list = new StringBuilder("<ul>\n");
            project.inside(file).forEach(inside -> list.append("<li><a href=\"%s\">%s</a></li>\n".formatted(
                    Address.link(address, links.address(inside)), Frame.escaped(inside.getFileName().toString()))));
            write(address, frame.around(address, file.toString(), list.append("</ul>\n").toString()));
        } else {
            Path address = Address.ofSource(file);
            String language = file.toString().replaceAll(".*\\.", "");
            String code = "<pre><code class=\"language-%s\">%s</code></pre>%n".formatted(
                    Frame.escaped(language), Frame.escaped(project.read(file)));
            write(address, frame.around(address, file.toString(), code));
        }
    }

    private void writeAssets() throws IOException {
        write(Path.of("assets/site.css"), resource("site.css"));
        write(Path.of("assets/site.js"), resource("site.js"));
        Properties facts = new Properties();
        facts.load(Objects.requireNonNull(Book.class.getResourceAsStream(COLOURS_FACTS)));
        write(Path.of("assets/highlight.js"), resource(COLOURS.formatted(facts.getProperty("version"))));
        write(Path.of("assets/search.js"), SearchIndex.of(contents.sequence()));
    }

    private static String resource(String name) throws IOException {
        try (InputStream bytes = Objects.requireNonNull(Book.class.getResourceAsStream(name), name)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void write(Path address, String text) throws IOException {
        write(address, text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(Path address, byte[] content) throws IOException {
        Path file = target.resolve(address);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        files++;
    }
}
