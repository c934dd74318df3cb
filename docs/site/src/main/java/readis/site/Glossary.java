package readis.site;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.StrongEmphasis;

/// The glossary's entries: the rows that begin with a term in bold.
final class Glossary {

    /// @param names the term and its variants, separated by commas
    /// @param chapters the targets of the links above its table
    record Entry(String anchor, String names, String meaning, List<String> chapters) {
    }

    private Glossary() {
    }

    static List<Entry> entries(BookPage glossary) {
        return Tables.all(TableRow.class, glossary.document()).stream()
                .flatMap(row -> anchorOf(row).map(anchor -> entry(row, anchor)).stream()).toList();
    }

    private static Entry entry(TableRow row, String anchor) {
        List<TableCell> cells = Tables.all(TableCell.class, row);
        Node table = row.getParent().getParent();
        return new Entry(anchor, Tables.text(cells.get(0)), Tables.text(cells.get(1)), Stream.ofNullable(table.getPrevious())
                .flatMap(above -> Tables.all(Link.class, above).stream()).map(Link::getDestination).toList());
    }

    /// The anchor of `node`, if it is an entry's row.
    static Optional<String> anchorOf(Node node) {
        return node instanceof TableRow && node.getFirstChild().getFirstChild() instanceof StrongEmphasis term
                ? Optional.of("term-" + Markdown.anchor(Tables.text(term))) : Optional.empty();
    }
}
