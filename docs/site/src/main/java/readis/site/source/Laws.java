package readis.site.source;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import readis.site.Address;
import readis.site.BookPage;
import readis.site.Tables;

/// Links a law's ID to its row in the index of laws, which has its statement and its tests.
final class Laws {

    static final Path PAGE = Path.of("docs/reference/laws.md");
    private static final Pattern ID = Pattern.compile("\\b[A-Z]{3}-\\d+\\b");
    private static final Pattern WORD_START = Pattern.compile("(?<=\\.)|(?<=[a-z])(?=[A-Z])");
    private static final int FIRST_TEST_COLUMN = 2;

    private final Set<String> ids = new HashSet<>();

    /// Gives each row of the index the law's ID as its anchor.
    Laws(Optional<BookPage> index) {
        for (List<TableCell> row : index.map(page -> Tables.rows(page, "law")).orElse(List.of())) {
            String id = Tables.text(row.getFirst());
            if (ID.matcher(id).matches() && ids.add(id)) {
                row.getFirst().prependChild(html("<span class=\"law\" id=\"%s\"></span>".formatted(id)));
                row.stream().skip(FIRST_TEST_COLUMN).flatMap(cell -> Tables.all(Text.class, cell).stream())
                        .forEach(Laws::allowBreaksBetweenWords);
            }
        }
    }

    /// A test's name is a sentence in camel case, and often wider than a phone.
    private static void allowBreaksBetweenWords(Text name) {
        for (MatchResult start : WORD_START.matcher(name.getLiteral()).results().toList().reversed()) {
            name.insertAfter(new Text(name.getLiteral().substring(start.start())));
            name.insertAfter(html("<wbr>"));
            name.setLiteral(name.getLiteral().substring(0, start.start()));
        }
    }

    static HtmlInline html(String literal) {
        HtmlInline node = new HtmlInline();
        node.setLiteral(literal);
        return node;
    }

    /// Other words of that form, such as SHA-1, are not laws.
    private List<MatchResult> idsIn(String text) {
        return ID.matcher(text).results().filter(found -> ids.contains(found.group())).toList();
    }

    private static String href(Hrefs hrefs, String id) {
        return hrefs.to(Address.ofPage(PAGE)) + "#" + id;
    }

    void linkIn(SourceFile file, CodeListing listing, Hrefs hrefs) {
        idsIn(file.text()).forEach(id -> listing.link(id.start(), id.end(), href(hrefs, id.group())));
    }

    /// Links the IDs in the text of a page, other than in links and headings.
    void linkIn(BookPage page) {
        Hrefs hrefs = new Hrefs(page.address());
        for (Text text : Tables.all(Text.class, page.document())) {
            if (!page.file().equals(PAGE) && mayBecomeALink(text)) {
                for (MatchResult id : idsIn(text.getLiteral()).reversed()) {
                    text.insertAfter(new Text(text.getLiteral().substring(id.end())));
                    text.insertAfter(html(Hrefs.link(href(hrefs, id.group()), id.group())));
                    text.setLiteral(text.getLiteral().substring(0, id.start()));
                }
            }
        }
    }

    private static boolean mayBecomeALink(Node node) {
        return node.getParent() == null || !(node instanceof Link || node instanceof Image || node instanceof Heading)
                && mayBecomeALink(node.getParent());
    }
}
