package readis.site;

import java.util.List;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.StrongEmphasis;

/// The glossary's entries: the rows that begin with a term in bold.
final class Glossary {

    /// @param names the term and its variants, separated by commas
    /// @param taughtIn the target of the term's link, if it has one
    record Entry(String anchor, String names, String meaning, Optional<String> taughtIn) {
    }

    private Glossary() {
    }

    static List<Entry> entries(BookPage glossary) {
        return Tables.all(TableRow.class, glossary.document()).stream()
                .flatMap(row -> anchorOf(row).map(anchor -> entry(row, anchor)).stream()).toList();
    }

    private static Entry entry(TableRow row, String anchor) {
        List<TableCell> cells = Tables.all(TableCell.class, row);
        return new Entry(anchor, Tables.text(cells.get(0)), Tables.text(cells.get(1)),
                Tables.all(Link.class, cells.get(0)).stream().map(Link::getDestination).findFirst());
    }

    /// The anchor of `node`, if it is an entry's row.
    static Optional<String> anchorOf(Node node) {
        return node instanceof TableRow && node.getFirstChild().getFirstChild() instanceof StrongEmphasis term
                ? Optional.of("term-" + Markdown.anchor(Tables.text(term))) : Optional.empty();
    }
}
