package readis.site;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import org.commonmark.node.Text;

/// Reads the tables of a page as data. The book's contents and its glossary are kept that way, and nowhere else.
public final class Tables {

    private Tables() {
    }

    /// The cells of each row of the tables whose first column has this header.
    public static List<List<TableCell>> rows(BookPage page, String header) {
        return rows(page.document(), header);
    }

    /// The same for the tables at or below `root`.
    public static List<List<TableCell>> rows(Node root, String header) {
        List<List<TableCell>> found = new ArrayList<>();
        for (TableBlock table : all(TableBlock.class, root)) {
            List<List<TableCell>> rows = all(TableRow.class, table).stream().map(row -> all(TableCell.class, row)).toList();
            if (text(rows.getFirst().getFirst()).equals(header)) {
                found.addAll(rows.subList(1, rows.size()));
            }
        }
        return found;
    }

    /// The nodes of a type at or below `root`, in reading order.
    public static <T extends Node> List<T> all(Class<T> type, Node root) {
        return tree(root).filter(type::isInstance).map(type::cast).toList();
    }

    /// The text at or below `root`, without markup.
    public static String text(Node root) {
        return tree(root).map(node -> switch (node) {
            case Text text -> text.getLiteral();
            case Code code -> code.getLiteral();
            default -> "";
        }).collect(Collectors.joining());
    }

    private static Stream<Node> tree(Node root) {
        Stream.Builder<Node> nodes = Stream.builder();
        addTree(root, nodes);
        return nodes.build();
    }

    private static void addTree(Node root, Stream.Builder<Node> nodes) {
        nodes.add(root);
        for (Node child = root.getFirstChild(); child != null; child = child.getNext()) {
            addTree(child, nodes);
        }
    }
}
