package readis.site;

import java.nio.file.Path;
import java.util.List;

/// What stands around each page: the contents beside it, the search above it, the way on below it.
public final class Frame {

    private static final String HEAD = """
            <!doctype html>
            <html lang="en" data-root="%1$s">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%2$s</title>
            <link rel="stylesheet" href="%1$sassets/site.css">
            <link rel="stylesheet" href="%1$sassets/source.css">
            <link rel="stylesheet" href="%1$sassets/path.css">
            <script defer src="%1$sassets/highlight.js"></script>
            <script defer src="%1$sassets/code.js"></script>
            <script defer src="%1$sassets/source.js"></script>
            <script defer src="%1$sassets/steps.js"></script>
            <script defer src="%1$sassets/site.js"></script>
            <script defer src="%1$sassets/path.js"></script>
            </head>
            <body>
            <header>
            <a class="skip" href="#main-content">Skip to the text</a>
            <a class="home" href="%1$sindex.html">Readis</a>
            <a class="to-source" href="%1$ssource/index.html">Source</a>
            <input id="search" type="search" placeholder="Search the book (Ctrl+K)" aria-label="Search the book"
             autocomplete="off">
            <span id="found-count" class="unseen" role="status"></span>
            <ol id="found" hidden></ol>
            </header>
            """;

    private static final String WITH_SIDEBAR = """
            <div class="sheet wide">
            <details class="contents" open><summary>Contents</summary><nav aria-label="Contents">
            %s</nav></details>
            <main id="main-content" class="source">
            <h1>%s</h1>
            %s</main>
            </div>
            </body>
            </html>
            """;

    /// A page with more than these, such as that of all commands, shows only its large ones.
    private static final int MOST_SMALL_SECTIONS = 30;

    private final Contents contents;

    Frame(Contents contents) {
        this.contents = contents;
    }

    /// A page of the book, with the contents beside it and its neighbours below.
    String around(BookPage page, String html) {
        StringBuilder out = head(page.address(), page.title());
        out.append("<div class=\"sheet\">\n<details class=\"contents\" open><summary>Contents</summary>");
        out.append("<nav aria-label=\"Contents\">\n");
        contents.parts().forEach(part -> part(out, part, page));
        out.append("</nav></details>\n<main id=\"main-content\">\n").append(html);
        spoilers(out, page);
        onwards(out, page);
        return out.append("</main>\n</div>\n</body>\n</html>\n").toString();
    }

    /// A page that is not one of the book's, a source or a folder: all its width is for itself.
    public String around(Path address, String title, String html) {
        StringBuilder out = head(address, title).append("<main id=\"main-content\" class=\"source\">\n<h1>");
        return out.append(escaped(title)).append("</h1>\n").append(html).append("</main>\n</body>\n</html>\n").toString();
    }

    /// A page of the source browser, with a sidebar of its own.
    public String around(Path address, String title, String sidebar, String html) {
        return head(address, title).append(WITH_SIDEBAR.formatted(sidebar, escaped(title), html)).toString();
    }

    private static StringBuilder head(Path address, String title) {
        String root = "../".repeat(address.getNameCount() - 1);
        return new StringBuilder(HEAD.formatted(root, escaped(title + " · Readis")));
    }

    /// Only the part that holds the current page is unfolded.
    private void part(StringBuilder out, Contents.Part part, BookPage current) {
        out.append("<details class=\"part\"%s><summary>%s</summary>\n".formatted(
                part.sequence().contains(contents.entryOf(current)) ? " open" : "", escaped(part.name())));
        for (Contents.Group group : part.groups()) {
            out.append("<h2>").append(escaped(group.name())).append("</h2>\n<ul>\n");
            group.entries().forEach(entry -> item(out, entry, current));
            out.append("</ul>\n");
        }
        out.append("</details>\n");
    }

    private void item(StringBuilder out, Contents.Entry entry, BookPage current) {
        out.append("<li>").append(link(current, entry.page()));
        if (entry.holds(contents.entryOf(current))) {
            out.append("<ul>");
            if (entry.page().equals(current)) {
                sections(out, current);
            }
            entry.children().forEach(child -> out.append("<li>").append(link(current, child)).append("</li>"));
            out.append("</ul>");
        }
        out.append("</li>\n");
    }

    private static void sections(StringBuilder out, BookPage page) {
        long small = page.sections().stream().filter(section -> section.level() == 3).count();
        int deepest = small > MOST_SMALL_SECTIONS ? 2 : 3;
        page.sections().stream().filter(section -> section.level() > 1 && section.level() <= deepest)
                .forEach(section -> out.append("<li class=\"level%s\"><a href=\"#%s\">%s</a></li>".formatted(
                        section.level(), section.anchor(), escaped(section.title()))));
    }

    private String link(BookPage from, BookPage to) {
        String mark = to.equals(contents.entryOf(from))
                ? " aria-current=\"%s\"".formatted(to.equals(from) ? "page" : "location") : "";
        return "<a href=\"%s\"%s>%s</a>".formatted(
                Address.link(from.address(), to.address()), mark, escaped(contents.title(to)));
    }

    private void spoilers(StringBuilder out, BookPage page) {
        for (BookPage spoiler : contents.spoilersOf(page)) {
            out.append("<p class=\"spoiler\">When you have finished: <a href=\"%s\">%s</a></p>\n".formatted(
                    Address.link(page.address(), spoiler.address()), escaped(Spoilers.linkText(spoiler.file()))));
        }
    }

    /// A spoiler has no neighbours. It leads back to its exercise.
    private void onwards(StringBuilder out, BookPage page) {
        List<BookPage> sequence = contents.sequence();
        int place = sequence.indexOf(page);
        out.append("<nav class=\"onwards\" aria-label=\"Previous and next page\">");
        if (place < 0) {
            out.append("<span>← ").append(link(page, contents.entryOf(page))).append("</span>");
        } else if (place > 0) {
            out.append("<span>← ").append(link(page, sequence.get(place - 1))).append("</span>");
        }
        if (place >= 0 && place + 1 < sequence.size()) {
            out.append("<span class=\"next\">").append(link(page, sequence.get(place + 1))).append(" →</span>");
        }
        out.append("</nav>\n");
    }

    /// Text as HTML, also for an attribute.
    public static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
