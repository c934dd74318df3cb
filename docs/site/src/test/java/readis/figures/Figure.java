package readis.figures;

import java.util.ArrayList;
import java.util.List;

/// A figure in steps: one SVG in which numbered drawings stand below each other, each with a heading and a caption.
///
/// It needs no script, so a repository's web page shows it. The site finds the groups of class `step` and shows one at a
/// time. It is narrow enough for a phone, and paints its own background, light or dark.
public final class Figure {

    static final int WIDTH = 400;

    private static final int HEADING_HEIGHT = 42;
    private static final int LINE_HEIGHT = 18;
    /// Characters per line of a caption. SVG does not wrap text, and this many fit in the widest common font.
    private static final int LINE_LENGTH = 53;

    private static final String HEAD = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %s %s" width="%s" role="img">
            <!-- Generated from the code: do not edit, run ./readis test docs/site -Dregenerate=true. -->
            <title>%s</title>
            <style>
            svg { --paper: #fdfcfa; --ink: #24221f; --faint: #6d675f; --rule: #d5cfc5; --shade: #f4f1ec;
              --red: #a3271b; --red-fill: #f9dfdb; --blue: #1a5a9a; --blue-fill: #dfebf8;
              --green: #23693a; --green-fill: #dcf0e0; --amber: #855a00; --amber-fill: #fbeec9;
              font: 13px system-ui, "Segoe UI", Helvetica, Arial, sans-serif }
            @media (prefers-color-scheme: dark) {
              svg { --paper: #1b1a18; --ink: #e4dfd7; --faint: #a59e94; --rule: #4a463f; --shade: #282622;
                --red: #f28f83; --red-fill: #4a2520; --blue: #8dbdea; --blue-fill: #1e3348;
                --green: #93c99f; --green-fill: #1f3a27; --amber: #e3bd66; --amber-fill: #40341a }
            }
            .red { --color: var(--red); --fill: var(--red-fill) } .blue { --color: var(--blue); --fill: var(--blue-fill) }
            .green { --color: var(--green); --fill: var(--green-fill) } .faint { --color: var(--faint) }
            .amber { --color: var(--amber); --fill: var(--amber-fill) } .rule { --color: var(--rule) }
            rect { fill: var(--fill, var(--shade)); stroke: var(--color, var(--faint)) } rect.faint { stroke: var(--rule) }
            rect.paper { fill: var(--paper); stroke: none } rect.gone { fill: none; stroke-dasharray: 3 3 }
            rect.area { stroke: none } text { fill: var(--color, var(--ink)) }
            .line { fill: none; stroke: var(--color, var(--faint)) } .line.bold { stroke-width: 2 }
            .head { fill: var(--color, var(--faint)) } text.bold { font-weight: 600 }
            .middle { text-anchor: middle } .end { text-anchor: end } .small { font-size: 11.5px } .large { font-size: 15px }
            .mono { font-family: ui-monospace, Menlo, Consolas, monospace }
            </style>
            <rect class="paper" width="100%%" height="100%%"/>
            """;

    private record Step(String heading, Drawing drawing, String caption) {
    }

    private final String title;
    private final int drawingHeight;
    private final List<Step> steps = new ArrayList<>();

    public Figure(String title, int drawingHeight) {
        this.title = title;
        this.drawingHeight = drawingHeight;
    }

    public void step(String heading, Drawing drawing, String caption) {
        steps.add(new Step(heading, drawing, caption));
    }

    String svg() {
        StringBuilder body = new StringBuilder();
        int top = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            int height = HEADING_HEIGHT + drawingHeight + (wrapped(step.caption()).size() + 1) * LINE_HEIGHT;
            body.append(i == 0 ? "" : "<path d=\"M0 %sH%s\" class=\"line rule\"/>\n".formatted(top, WIDTH))
                    .append("<g class=\"step\" transform=\"translate(0 %s)\">\n".formatted(top))
                    .append(content(i + 1, step)).append("</g>\n");
            top += height;
        }
        return HEAD.formatted(WIDTH, top, WIDTH * 5 / 4, title) + body + "</svg>\n";
    }

    private String content(int number, Step step) {
        Drawing words = new Drawing();
        words.cell(Drawing.LEFT, 12, 22, 22, String.valueOf(number), "red area bold");
        words.text(Drawing.LEFT + 31, 28, step.heading(), "large bold");
        List<String> lines = wrapped(step.caption());
        for (int i = 0; i < lines.size(); i++) {
            words.text(Drawing.LEFT, HEADING_HEIGHT + drawingHeight + (i + 1) * LINE_HEIGHT, lines.get(i), "caption");
        }
        return "<desc>%s. %s</desc>\n%s<g transform=\"translate(0 %s)\">\n%s</g>\n".formatted(
                Drawing.escaped(step.heading()), Drawing.escaped(step.caption()), words.svg(), HEADING_HEIGHT,
                step.drawing().svg());
    }

    private static List<String> wrapped(String caption) {
        List<String> lines = new ArrayList<>();
        for (String word : caption.split(" ", -1)) {
            boolean fits = !lines.isEmpty() && lines.getLast().length() + 1 + word.length() <= LINE_LENGTH;
            lines.add(fits ? lines.removeLast() + " " + word : word);
        }
        return lines;
    }
}
