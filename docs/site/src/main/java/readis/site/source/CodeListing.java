package readis.site.source;

import static readis.site.Frame.escaped;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import readis.site.recording.Lines;

/// Writes lines of a file as HTML, with links, notes between the lines, and the glossary's terms as tooltips.
///
/// Each line is one `span`. `source.js` adds the links of the line numbers, and `code.js` the colours.
final class CodeListing {

    private record Link(int end, String attributes) {
    }

    private final SourceFile file;
    private final Tooltips tooltips;
    private final NavigableMap<Integer, Link> links = new TreeMap<>();
    private final Map<Integer, String> notes = new HashMap<>();
    private final Map<Integer, String> asides = new HashMap<>();
    private final Map<Integer, String> classes = new HashMap<>();

    CodeListing(SourceFile file, Tooltips tooltips) {
        this.file = file;
        this.tooltips = tooltips;
    }

    /// Links the characters `[start, end)`, which are in one line.
    void link(int start, int end, String href) {
        links.putIfAbsent(start, new Link(end, "href=\"" + escaped(href) + "\""));
    }

    /// Gives a member its address, and links its name. A link to it also scrolls its comment into view.
    void declare(Member member, String href) {
        String attributes = "class=\"declared\" id=\"%s\" href=\"%s\" style=\"--above:%s\""
                .formatted(escaped(member.anchor()), escaped(href), member.line() - member.firstLine());
        links.put(member.nameStart(), new Link(member.nameStart() + member.simpleName().length(), attributes));
    }

    /// Shows `html` above a line.
    void note(int line, String html) {
        notes.merge(line, html, (earlier, later) -> earlier + " " + later);
    }

    /// Shows `html` at the end of a line.
    void beside(int line, String html) {
        asides.merge(line, html, String::concat);
    }

    /// Adds a CSS class to lines of an excerpt.
    void mark(Lines lines, String name) {
        for (int line = lines.first(); line <= lines.last(); line++) {
            classes.merge(line, name, (earlier, later) -> earlier + " " + later);
        }
    }

    /// The whole file. Its lines have the anchors `L1`, `L2` and so on.
    String whole() {
        StringBuilder html = open("", "end-of-file");
        for (int line = 1; line <= file.lines(); line++) {
            appendLine(html, line, "<span id=\"L" + line + "\">", 0);
        }
        return close(html, "end-of-file");
    }

    /// Some lines, without the indentation of the first. Their numbers link to `fileHref`.
    ///
    /// @param id unique in the page
    String excerpt(List<Integer> lines, String fileHref, String id) {
        StringBuilder html = open(" data-file=\"%s\"".formatted(escaped(fileHref)), id);
        for (int line : lines) {
            String marks = classes.containsKey(line) ? " class=\"%s\"".formatted(classes.get(line)) : "";
            String tag = "<span data-line=\"%s\"%s>".formatted(line, marks);
            appendLine(html, line, tag, Math.min(indentationOf(lines.getFirst()), indentationOf(line)));
        }
        return close(html, id);
    }

    private int indentationOf(int line) {
        int offset = file.startOf(line);
        while (file.text().startsWith(" ", offset)) {
            offset++;
        }
        return offset - file.startOf(line);
    }

    /// A listing may have hundreds of links, so a link before it lets the keyboard pass them.
    private StringBuilder open(String attributes, String id) {
        String language = escaped(file.name().replaceAll(".*\\.", ""));
        return new StringBuilder("<a class=\"skip-listing\" href=\"#%s\">Skip this listing</a>\n".formatted(id))
                .append("<pre class=\"numbered\"%s><code class=\"language-%s\">".formatted(attributes, language));
    }

    private static String close(StringBuilder html, String id) {
        return html.append("</code></pre>\n<div id=\"%s\" tabindex=\"-1\"></div>\n".formatted(id)).toString();
    }

    private void appendLine(StringBuilder html, int line, String openingTag, int skipped) {
        if (notes.containsKey(line)) {
            html.append("<small class=\"note\">").append(notes.get(line)).append("</small>");
        }
        html.append(openingTag);
        int done = file.startOf(line) + skipped;
        int end = file.endOf(line);
        for (Map.Entry<Integer, Link> entry : links.subMap(done, end).entrySet()) {
            Link link = entry.getValue();
            if (entry.getKey() >= done && link.end() <= end) {
                tooltips.append(html, done, entry.getKey());
                html.append("<a ").append(link.attributes()).append('>');
                tooltips.append(html, entry.getKey(), link.end());
                html.append("</a>");
                done = link.end();
            }
        }
        int endOfText = done + file.text().substring(done, end).stripTrailing().length();
        tooltips.append(html, done, endOfText);
        html.append(asides.getOrDefault(line, "")).append(file.text(), endOfText, end).append("</span>");
    }
}
