package readis.site;

import java.nio.file.Path;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Paragraph;

/// Several pages as one HTML page, for printing to PDF. It has a cover and contents, and ends with the [Answers].
/// Figures show all their steps.
///
/// Links between these pages become links within the page. A link to any other file of the project becomes plain text,
/// because the PDF's reader does not have that file.
final class PrintEdition {

    /// At the top of the site, whose figures and styles it uses.
    static final Path ADDRESS = Path.of("print.html");

    private static final Path LAWS = Path.of("docs/reference/laws.md");
    /// The pages that are printed besides the chapters.
    private static final List<Path> OTHER_PAGES = List.of(Contents.FRONT_PAGE, Path.of("docs/course/syllabuses.md"),
            Path.of("docs/course/interview.md"), LAWS, Path.of("docs/reference/what-can-be-lost.md"), Terms.GLOSSARY);
    /// A law's ID and its statement.
    private static final int PRINTED_LAW_COLUMNS = 2;

    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <title>The book of Readis</title>
            <link rel="stylesheet" href="assets/site.css">
            <script defer src="assets/highlight.js"></script>
            <script defer src="assets/code.js"></script>
            </head>
            <body class="edition">
            <section class="cover">
            <p class="title">The book of Readis</p>
            <p>How Redis works, explained by rebuilding it in Java</p>
            <pre>*1\\r\\n$4\\r\\nPING\\r\\n
            +PONG\\r\\n</pre>
            <p class="note">The exercises, the other reference pages and the source are in the repository,<br>
            and on the site that <code>./readis book</code> writes.</p>
            <p class="note">In code, a red arrow continues the line above it. Type both as one line.</p>
            </section>
            <section class="toc">
            <h1>Contents</h1>
            %s</section>
            %s</body>
            </html>
            """;

    private final Project project;
    private final Contents contents;
    private final Runs runs;
    private final List<BookPage> pages;
    private final List<Path> files;

    PrintEdition(Project project, Contents contents, Runs runs) {
        this.project = project;
        this.contents = contents;
        this.runs = runs;
        pages = contents.sequence().stream()
                .filter(page -> contents.isChapter(page) || OTHER_PAGES.contains(page.file())).toList();
        files = pages.stream().map(BookPage::file).toList();
    }

    /// The whole edition, with placeholders for [PageNumbers].
    String html() {
        StringBuilder entries = new StringBuilder();
        StringBuilder body = new StringBuilder();
        Answers answers = new Answers();
        for (BookPage page : pages) {
            String title = contents.title(page);
            entries.append(entry(title, id(page.file(), "")));
            body.append(part(id(page.file(), ""), answers.moveOut(title, render(page.file()))));
        }
        return PAGE.formatted(entries.append(entry("Answers", "answers")), body.append(part("answers", answers.html())));
    }

    private static String entry(String title, String id) {
        return "<p><a href=\"#%s\">%s</a>%s</p>\n".formatted(id, Frame.escaped(title), PageNumbers.reference(id));
    }

    private static String part(String id, String html) {
        return "<main id=\"%s\">\n%s</main>\n".formatted(id, html);
    }

    /// Reads the page again, because the site has rewritten the links of its copy.
    private String render(Path file) {
        BookPage page = Markdown.read(file, project.read(file));
        if (page.document().getLastChild() instanceof Paragraph last && Tables.text(last).startsWith("Next: ")) {
            last.unlink();
        }
        if (file.equals(LAWS)) {
            removeTestColumns(page);
        }
        new StepFigures(project).embed(page, ADDRESS);
        Tables.all(Link.class, page.document()).forEach(link -> relink(link, file));
        Tables.all(Image.class, page.document()).forEach(image -> image.setDestination(
                Address.link(ADDRESS, Address.ofPicture(file.resolveSibling(image.getDestination()).normalize()))));
        runs.embedResults(page);
        return Markdown.html(page, id(file, ""));
    }

    /// The names of tests are of no use without the source.
    private static void removeTestColumns(BookPage laws) {
        for (TableRow row : Tables.all(TableRow.class, laws.document())) {
            Tables.all(TableCell.class, row).stream().skip(PRINTED_LAW_COLUMNS).forEach(TableCell::unlink);
        }
    }

    private void relink(Link link, Path from) {
        if (link.getDestination().matches("[a-z]+:.*")) {
            return;
        }
        String[] parts = link.getDestination().split("#", 2);
        Path file = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        if (files.contains(file)) {
            link.setDestination("#" + id(file, parts.length == 2 ? parts[1] : ""));
        } else {
            while (link.getFirstChild() != null) {
                link.insertBefore(link.getFirstChild());
            }
            link.unlink();
        }
    }

    private String id(Path file, String anchor) {
        return "page" + files.indexOf(file) + "-" + anchor;
    }
}
