package readis.site;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomBlock;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Reads pages and writes them as HTML, with commonmark-java and its tables.
public final class Markdown {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final Pattern FOLD = Pattern.compile("<(/?)details\\b");

    private Markdown() {
    }

    static BookPage read(Path file, String text) {
        Node document = PARSER.parse(text);
        Sections sections = new Sections();
        document.accept(sections);
        List<BookPage.Section> found = sections.done();
        return new BookPage(file, found.isEmpty() ? file.toString() : found.getFirst().title(), found, document);
    }

    /// The page's HTML, without what stands around it. Its links must have been turned before.
    ///
    /// @param prefix precedes each anchor, to keep the anchors of several pages in one file distinct
    static String html(BookPage page, String prefix) {
        Iterable<BookPage.Section> sections = page.sections();
        var next = sections.iterator();
        return HtmlRenderer.builder().extensions(EXTENSIONS).nodeRendererFactory(Fences::new)
                .nodeRendererFactory(InlineCode::new)
                .attributeProviderFactory(_ -> (node, _, attributes) -> {
                    if (node instanceof Heading && next.hasNext()) {
                        attributes.put("id", prefix + next.next().anchor());
                    }
                    if (page.file().equals(Terms.GLOSSARY)) {
                        Glossary.anchorOf(node).ifPresent(anchor -> attributes.put("id", prefix + anchor));
                    }
                }).build().render(page.document());
    }

    /// The HTML of one part of a page.
    public static String html(Node part) {
        return HtmlRenderer.builder().extensions(EXTENSIONS).nodeRendererFactory(Fences::new)
                .nodeRendererFactory(InlineCode::new).build().render(part);
    }

    /// The HTML of a comment in the source.
    public static String html(String comment) {
        return HtmlRenderer.builder().escapeHtml(true).build().render(PARSER.parse(comment));
    }

    /// The HTML of what is inside a table's cell.
    public static String inside(TableCell cell) {
        HtmlRenderer renderer = HtmlRenderer.builder().build();
        return Stream.iterate(cell.getFirstChild(), Objects::nonNull, Node::getNext).map(renderer::render)
                .collect(Collectors.joining());
    }

    /// What a heading is called behind `#`, as on GitHub: small letters, blanks as hyphens, marks left out.
    static String anchor(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
    }

    /// Collects the headings, and the words between them. It leaves out folded hints and answers, or the search would show
    /// them unasked.
    private static final class Sections extends AbstractVisitor {
        private final List<BookPage.Section> sections = new ArrayList<>();
        private final Map<String, Integer> seen = new HashMap<>();
        private final StringBuilder text = new StringBuilder();
        private final StringBuilder listings = new StringBuilder();
        private final List<String> terms = new ArrayList<>();
        private int openFolds;

        List<BookPage.Section> done() {
            endSection();
            return List.copyOf(sections);
        }

        @Override
        public void visit(Heading heading) {
            endSection();
            String title = Tables.text(heading).strip().replaceAll("\\s+", " ");
            String anchor = anchor(title);
            int before = seen.merge(anchor, 1, Integer::sum) - 1;
            sections.add(new BookPage.Section(heading.getLevel(), title, before == 0 ? anchor : anchor + "-" + before, ""));
        }

        /// What has been gathered belongs to the last heading.
        private void endSection() {
            if (!sections.isEmpty()) {
                BookPage.Section last = sections.removeLast();
                sections.add(new BookPage.Section(last.level(), last.title(), last.anchor(), words(text), words(listings),
                        List.copyOf(terms)));
            }
            text.setLength(0);
            listings.setLength(0);
            terms.clear();
        }

        private static String words(StringBuilder gathered) {
            return gathered.toString().strip().replaceAll("\\s+", " ");
        }

        private void add(String words) {
            if (openFolds == 0) {
                text.append(words);
            }
        }

        @Override
        public void visit(HtmlBlock node) {
            openFolds += FOLD.matcher(node.getLiteral()).results().mapToInt(tag -> tag.group(1).isEmpty() ? 1 : -1).sum();
        }

        @Override
        public void visit(Text node) {
            add(node.getLiteral());
        }

        @Override
        public void visit(Code node) {
            add(node.getLiteral());
        }

        @Override
        public void visit(FencedCodeBlock node) {
            if (openFolds == 0) {
                listings.append(node.getLiteral());
            }
        }

        @Override
        public void visit(Emphasis node) {
            int start = text.length();
            visitChildren(node);
            if (openFolds == 0) {
                terms.add(text.substring(start));
            }
        }

        @Override
        public void visit(SoftLineBreak node) {
            text.append(' ');
        }

        @Override
        public void visit(HardLineBreak node) {
            text.append(' ');
        }

        @Override
        public void visit(CustomNode node) {
            visitChildren(node);
            text.append(' ');
        }

        @Override
        public void visit(CustomBlock block) {
            visitChildren(block);
        }

        @Override
        protected void visitChildren(Node parent) {
            super.visitChildren(parent);
            if (parent instanceof org.commonmark.node.Paragraph) {
                text.append(' ');
            }
        }
    }
}
