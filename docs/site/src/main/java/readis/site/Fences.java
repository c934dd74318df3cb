package readis.site;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlWriter;

/// Draws fenced blocks. Code is left for highlight.js to colour; of a conversation, what is typed stands out from what is
/// answered; a snippet says of which method it is.
final class Fences implements NodeRenderer {

    private static final Pattern TYPED = Pattern.compile("([2-9]?> )(.*)");
    /// An event, or a line of the heading of a stage's part.
    private static final Pattern MARK = Pattern.compile("-- .* --|# (\\d+\\.|  ) .*");
    /// The only languages that are coloured, of those that highlight.js knows.
    private static final Set<String> COLOURED = Set.of("java", "lua", "diff");

    private final HtmlWriter html;

    Fences(HtmlNodeRendererContext context) {
        html = context.getWriter();
    }

    @Override
    public Set<Class<? extends Node>> getNodeTypes() {
        return Set.of(FencedCodeBlock.class);
    }

    @Override
    public void render(Node node) {
        FencedCodeBlock fence = (FencedCodeBlock) node;
        String[] info = (fence.getInfo().equals("tiny") ? "transcript with your TinyRedis" : fence.getInfo()).strip()
                .split("\\s+", 2);
        html.line();
        if (info.length == 2) {
            html.tag("div", Map.of("class", "snippet"));
            html.text(info[0].equals("diff") ? "Edit " + info[1].replaceFirst(" +", ", then run ") : info[1]);
            html.tag("/div");
        }
        html.tag("pre", Map.of("class", info[0].isEmpty() ? "plain" : info[0]));
        if (info[0].equals("transcript")) {
            html.tag("code");
            fence.getLiteral().lines().forEach(this::spoken);
        } else {
            html.tag("code", COLOURED.contains(info[0]) ? Map.of("class", "language-" + info[0]) : Map.of());
            html.text(fence.getLiteral());
        }
        html.tag("/code");
        html.tag("/pre");
        html.line();
    }

    private void spoken(String line) {
        var typed = TYPED.matcher(line);
        if (typed.matches()) {
            html.text(typed.group(1));
            html.tag("b");
            html.text(typed.group(2));
            html.tag("/b");
        } else if (MARK.matcher(line).matches()) {
            html.tag("i");
            html.text(line);
            html.tag("/i");
        } else {
            html.text(line);
        }
        html.raw("\n");
    }
}
