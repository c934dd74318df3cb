package readis.site;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import readis.persistence.FileTrees;
import readis.site.source.SourceBrowser;

/// Writes the site: the pages first, then the source browser, and the other files and folders that they link.
public final class Book {

    private static final Path EXAMPLES = Path.of("docs/examples");
    /// A PDF of this name at the top of the site is linked even if this run did not print it.
    private static final String USUAL_PDF = "readis.pdf";

    private final Project project;
    private final Map<Path, BookPage> pages = new TreeMap<>();
    private final Contents contents;
    private final Frame frame;
    private final Runs runs = new Runs();
    private SourceBrowser source;
    private Links links;
    private Path target;
    private int files;

    /// The book of `project`.
    public Book(Project project) {
        this.project = project;
        project.pages().forEach(file -> pages.put(file, Markdown.read(file, project.read(file))));
        contents = new Contents(pages);
        frame = new Frame(contents);
    }

    /// Writes it into a folder, which is made if need be; gives the number of files.
    ///
    /// @throws DeadLinksException when a page links what is not there; then nothing has been written
    /// @throws FileAlreadyExistsException if the folder holds something other than a book
    public int write(Path folder) throws IOException {
        return write(folder, _ -> { });
    }

    /// @param progress receives lines for the user
    int write(Path folder, Consumer<String> progress) throws IOException {
        target = folder;
        files = 0;
        requireOwnFolder();
        source = new SourceBrowser(project, pages, contents.pages(), contents::title);
        links = new Links(project, pages, source);
        StepFigures figures = new StepFigures(project);
        contents.pages().forEach(page -> figures.embed(page, page.address()));
        contents.pages().forEach(links::turn);
        links.requireNoneDead();
        ChapterFiles program = new ChapterFiles(project);
        writeAssets();
        writeAll(figures.images());
        for (BookPage page : contents.pages()) {
            runs.embed(page);
            program.embed(page);
            writeProgram(page, program.of(page));
            write(page.address(), frame.around(page, Markdown.html(page, "")));
        }
        writeAll(runs.viewers());
        source.recordExamples(progress);
        source.write(frame, this::write);
        for (Optional<Path> next = links.nextUnwritten(); next.isPresent(); next = links.nextUnwritten()) {
            writeLinked(next.get());
        }
        writePictures();
        linkPdf(target.resolve(USUAL_PDF));
        return files;
    }

    /// Writes only a module's guided path, with its figures and the assets, and returns its file.
    Path writePath(Path module, Path folder, Consumer<String> progress) throws IOException {
        BookPage readme = readmeWithPath(module);
        target = folder;
        requireOwnFolder();
        source = SourceBrowser.ofPath(project, pages, contents.pages(), readme);
        links = new Links(project, pages, source);
        StepFigures figures = new StepFigures(project);
        figures.embed(readme, readme.address());
        links.turn(readme);
        writeAssets();
        writeAll(figures.images());
        writePictures();
        Path address = SourceBrowser.addressOfPath(readme).orElseThrow();
        write(address, Links.withoutUnwritten(source.recordPath(readme, frame, progress), target.resolve(address)));
        return target.resolve(address);
    }

    private BookPage readmeWithPath(Path module) {
        List<String> modules = pages.values().stream().filter(page -> SourceBrowser.addressOfPath(page).isPresent())
                .map(page -> String.valueOf(page.file().getParent())).toList();
        if (!modules.contains(module.toString())) {
            throw new IllegalArgumentException(
                    "no guided path in '%s': expected one of %s".formatted(module, String.join(", ", modules)));
        }
        return pages.get(module.resolve("README.md"));
    }

    private void writePictures() throws IOException {
        for (Path picture : links.pictures()) {
            write(Address.ofPicture(picture), project.bytes(picture));
        }
    }

    /// The source files that do not compile, each with its first error. The site must have been written.
    List<String> brokenFiles() {
        return source.brokenFiles();
    }

    /// Prints the contents, the chapters and the glossary. The site must have been written.
    void print(Chromium browser, Path pdf) throws IOException, InterruptedException {
        String html = printEdition();
        Path page = Files.writeString(target.resolve(PrintEdition.ADDRESS), html);
        Path draft = page.resolveSibling(page.getFileName() + ".draft");
        try {
            browser.print(page, draft);
            browser.print(Files.writeString(page, PageNumbers.fill(html, draft)), pdf);
        } finally {
            FileTrees.cleanUp(page);
            FileTrees.cleanUp(draft);
        }
        linkPdf(pdf);
    }

    /// If the site holds `pdf`, writes the front page again, with a link to it below the title.
    private void linkPdf(Path pdf) throws IOException {
        if (pdf.startsWith(target) && Files.isRegularFile(pdf)) {
            BookPage front = pages.get(Contents.FRONT_PAGE);
            String link = "<p><a href=\"%s\">The chapters as a PDF</a></p>\n"
                    .formatted(Frame.escaped(target.toUri().relativize(pdf.toUri()).toString()));
            String html = Markdown.html(front, "").replaceFirst("</h1>\n", "$0" + Matcher.quoteReplacement(link));
            Files.writeString(target.resolve(front.address()), frame.around(front, html));
        }
    }

    String printEdition() {
        return new PrintEdition(project, contents, runs).html();
    }

    /// The folder must be new, empty apart from hidden files such as `.git`, or an earlier book. A book is recognized by its
    /// assets, which are written first.
    private void requireOwnFolder() throws IOException {
        boolean isBook = Stream.of("site.css", "site.js", "highlight.js", "search.js")
                .allMatch(name -> Files.exists(target.resolve("assets").resolve(name)));
        if (!Files.isDirectory(target)) {
            return;
        }
        try (Stream<Path> entries = Files.list(target)) {
            if (!isBook && entries.anyMatch(entry -> !entry.getFileName().toString().startsWith("."))) {
                throw new FileAlreadyExistsException(target.toString());
            }
        }
    }

    private void writeProgram(BookPage chapter, List<ChapterFiles.SourceFile> sources) throws IOException {
        for (ChapterFiles.SourceFile file : sources) {
            write(file.address(), file.text());
            write(file.page(), frame.around(file.page(), file.name() + " at the end of " + contents.title(chapter),
                    downloadLink(file.address()) + source.listing(file.address(), file.page(), file.text())));
        }
    }

    private void writeLinked(Path file) throws IOException {
        if (project.isFolder(file)) {
            Path address = Address.ofFolder(file);
            StringBuilder list = new StringBuilder("<ul>\n");
            project.inside(file).forEach(inside -> list.append("<li><a href=\"%s\">%s</a></li>\n".formatted(
                    Address.link(address, links.address(inside)), Frame.escaped(Spoilers.linkText(inside)))));
            write(address, frame.around(address, file.toString(), list.append("</ul>\n").toString()));
        } else {
            Path address = Address.ofSource(file);
            String code = source.listing(file, address, project.read(file));
            write(address, frame.around(address, file.toString(), offerDownload(file) + code));
        }
    }

    /// An example runs on its own, so a reader who has no clone can save it from its page.
    private String offerDownload(Path file) throws IOException {
        if (!file.startsWith(EXAMPLES)) {
            return "";
        }
        write(Address.ofSource(file).resolveSibling(file.getFileName()), project.bytes(file));
        return downloadLink(file);
    }

    private static String downloadLink(Path file) {
        return "<p><a href=\"%1$s\" download>Download %1$s</a></p>\n"
                .formatted(Frame.escaped(file.getFileName().toString()));
    }

    private void writeAssets() throws IOException {
        for (String name : List.of("site.css", "site.js", "code.js", "steps.js", "ranking.js", "source.css", "source.js",
                "path.css", "path.js")) {
            write(Path.of("assets", name), resource(name));
        }
        write(Path.of("assets/highlight.js"), webJar("org.webjars", "highlightjs", "highlight.min.js"));
        write(Path.of("assets/lunr.js"), webJar("org.webjars.npm", "lunr", "lunr.min.js"));
        write(Path.of("assets/search.js"), SearchIndex.of(contents, source));
    }

    /// A file of a JavaScript library, whose jar keeps it under its version.
    private static String webJar(String group, String name, String file) throws IOException {
        Properties pom = new Properties();
        pom.load(new StringReader(resource("/META-INF/maven/%s/%s/pom.properties".formatted(group, name))));
        return resource("/META-INF/resources/webjars/%s/%s/%s".formatted(name, pom.getProperty("version"), file));
    }

    private static String resource(String name) throws IOException {
        try (InputStream bytes = Objects.requireNonNull(Book.class.getResourceAsStream(name), name)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void writeAll(Map<Path, String> texts) throws IOException {
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            write(text.getKey(), text.getValue());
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
