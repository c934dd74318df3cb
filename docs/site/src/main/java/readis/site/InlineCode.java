package readis.site;

import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlWriter;

/// Draws inline code. In a table's cell it may break after `.`, `(`, `,` and `\n`, because a long name or string would
/// otherwise push the next column off a phone's screen.
final class InlineCode implements NodeRenderer {

    /// Not inside a number or `()`, nor after the dot that begins `.deb` or `./readis`.
    private static final Pattern BREAK = Pattern.compile("(?<=[\\w)][.,])(?=[A-Za-z])|(?<=\\(|\\\\n)(?=[^)])");

    private final HtmlWriter html;

    InlineCode(HtmlNodeRendererContext context) {
        html = context.getWriter();
    }

    @Override
    public Set<Class<? extends Node>> getNodeTypes() {
        return Set.of(Code.class);
    }

    @Override
    public void render(Node node) {
        String code = ((Code) node).getLiteral();
        String[] pieces = isInACell(node) ? BREAK.split(code, -1) : new String[] {code};
        html.tag("code");
        html.text(pieces[0]);
        for (int i = 1; i < pieces.length; i++) {
            html.tag("wbr");
            html.text(pieces[i]);
        }
        html.tag("/code");
    }

    private static boolean isInACell(Node node) {
        return node instanceof TableCell || (node.getParent() != null && isInACell(node.getParent()));
    }
}
