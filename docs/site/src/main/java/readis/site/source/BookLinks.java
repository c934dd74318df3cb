package readis.site.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import readis.site.BookPage;
import readis.site.Tables;

/// Connects a page with the source, in both directions: it adds links to the page, and [Notes] to the members that the page
/// quotes or maps to Redis. The page's links must still be those of its Markdown file.
final class BookLinks {

    private static final Path SOURCE_MAP = Path.of("docs/reference/redis-source-map.md");
    private static final Path COMMANDS = Path.of("docs/manual/commands.md");
    private static final String INSERTED = "<p class=\"in-source\">";

    private final SourceIndex index;
    private final Snippets snippets;
    private final Notes notes;

    BookLinks(SourceIndex index, Notes notes) {
        this.index = index;
        this.snippets = new Snippets(index);
        this.notes = notes;
    }

    /// The file of the project that a link leads to.
    static Path fileOf(BookPage page, Link link) {
        return page.file().resolveSibling(link.getDestination().replaceFirst("#.*", "")).normalize();
    }

    void connect(BookPage page, String title) {
        linkSnippets(page, title);
        if (page.file().equals(SOURCE_MAP)) {
            Tables.rows(page, "file").stream().filter(row -> row.size() > 2).forEach(row -> addCounterparts(page, row));
        }
        if (page.file().equals(COMMANDS)) {
            Tables.all(Heading.class, page.document()).stream().filter(heading -> heading.getLevel() == 3)
                    .forEach(heading -> linkHandler(page, heading));
        }
    }

    private void linkSnippets(BookPage page, String title) {
        Hrefs hrefs = new Hrefs(page.address());
        int headings = 0;
        for (Node node : Tables.all(Node.class, page.document())) {
            if (node instanceof Heading) {
                headings++;
            }
            List<Member> quoted = node instanceof FencedCodeBlock fence ? snippets.quotedBy(fence) : List.of();
            if (!quoted.isEmpty() && headings > 0) {
                BookPage.Section section = page.sections().get(headings - 1);
                String place = section.level() == 1 ? title : title + " › " + section.title();
                quoted.forEach(member -> notes.addQuotation(member, page.address(), section.anchor(), place));
                insertAfter(node, "In the source: " + links(hrefs, quoted));
            }
        }
    }

    /// The columns are Redis's file, its functions, and the links to ours. The table of missing features has no third.
    private void addCounterparts(BookPage page, List<TableCell> row) {
        String file = Tables.text(row.get(0));
        List<List<Member>> ours = Tables.all(Link.class, row.get(2)).stream()
                .map(link -> index.named(fileOf(page, link), Tables.text(link))).toList();
        notes.addCounterpart(new Counterpart(Tables.text(row.get(1)) + (file.isBlank() ? "" : " (" + file + ")"),
                Tables.all(Code.class, row.get(1)).size(), Tables.text(row.get(2)), ours));
    }

    /// A command's heading is followed by its syntax, and then by a paragraph that begins with its summary.
    private void linkHandler(BookPage page, Heading heading) {
        Hrefs hrefs = new Hrefs(page.address());
        Optional.ofNullable(heading.getNext()).map(Node::getNext).ifPresent(description -> {
            String summary = Tables.text(description).replaceFirst("\\. (Since|In the module) .*", "");
            CommandRows.find(index.commandRows(), Tables.text(heading), summary)
                    .ifPresent(row -> insertAfter(description, "Handler: " + handler(hrefs, row)));
        });
    }

    private static String handler(Hrefs hrefs, CommandRows.Row row) {
        String inRow = Hrefs.link(hrefs.to(row.file(), row.line()), row.file().name() + ":" + row.line());
        return row.method().map(method -> links(hrefs, List.of(method)) + ", in the row at " + inRow).orElse(inRow);
    }

    private static String links(Hrefs hrefs, List<Member> members) {
        return members.stream().map(member -> Hrefs.link(hrefs.to(member), member.name()))
                .collect(Collectors.joining(", "));
    }

    static void insertAfter(Node block, String html) {
        HtmlBlock paragraph = new HtmlBlock();
        paragraph.setLiteral(INSERTED + html + "</p>");
        block.insertAfter(paragraph);
    }

    /// Whether [#insertAfter] has added this block.
    static boolean isInserted(Node block) {
        return block instanceof HtmlBlock html && html.getLiteral().startsWith(INSERTED);
    }
}
