package readis.site.source;

import static readis.site.Frame.escaped;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import readis.site.BookPage;
import readis.site.Markdown;
import readis.site.Tables;

/// A module's guided path, as its README gives it. Each row of the table is a step: the members that the row names, and a
/// note on what to notice. Consecutive rows of one file share a number. [PathPage] shows it.
final class GuidedPath {

    static final String HEADING = "The core idea in 30 minutes";
    static final String ANCHOR = "the-core-idea-in-30-minutes";
    static final String SAMPLE_HEADING = "A sample to follow";

    record Step(Path file, List<Code> names, TableCell note) {

        String name() {
            return file.getFileName().toString().replaceFirst("\\.java$", "");
        }
    }

    private final BookPage readme;
    private final Heading heading;
    private final List<Step> steps = new ArrayList<>();
    private final SourceIndex index;
    private final Optional<Story> story;

    /// None if the page has no guided path. Its links must still be those of its Markdown file.
    static Optional<GuidedPath> of(BookPage page, SourceIndex index) {
        return heading(page, HEADING).map(heading -> new GuidedPath(page, heading, index))
                .filter(path -> !path.steps.isEmpty());
    }

    /// The files that a page links in its guided path; none if it has no path.
    static List<Path> files(BookPage page) {
        return heading(page, HEADING).stream().flatMap(GuidedPath::blocksAfter)
                .flatMap(block -> Tables.all(Link.class, block).stream()).map(link -> BookLinks.fileOf(page, link)).toList();
    }

    private GuidedPath(BookPage readme, Heading heading, SourceIndex index) {
        this.readme = readme;
        this.heading = heading;
        this.index = index;
        blocksAfter(heading).filter(TableBlock.class::isInstance).flatMap(table -> Tables.rows(table, "file").stream())
                .forEach(row -> Tables.all(Link.class, row.get(0)).forEach(link -> steps.add(
                        new Step(BookLinks.fileOf(readme, link), Tables.all(Code.class, row.get(1)), row.get(2)))));
        story = blocksAfter(heading).flatMap(block -> Tables.all(Link.class, block).stream())
                .filter(link -> link.getDestination().endsWith(Story.FILE_SUFFIX)).findFirst()
                .flatMap(link -> index.file(BookLinks.fileOf(readme, link)))
                .flatMap(test -> Story.of(index.members(test), members()));
    }

    private static Optional<Heading> heading(BookPage page, String text) {
        return Tables.all(Heading.class, page.document()).stream().filter(found -> Tables.text(found).equals(text))
                .findFirst();
    }

    /// Up to the next heading of any level.
    private static Stream<Node> blocksAfter(Node heading) {
        return Stream.iterate(heading.getNext(), node -> node != null && !(node instanceof Heading), Node::getNext);
    }

    BookPage readme() {
        return readme;
    }

    /// The module's folder, as commands name it.
    String module() {
        return Hrefs.anchorOf(readme.file().getParent());
    }

    /// The README's question and its answer, which links the chapter.
    List<Node> introduction() {
        return blocksAfter(readme.document().getFirstChild()).filter(Paragraph.class::isInstance).toList();
    }

    /// The figures above the path's table, with the text after them, or else the picture of the whole module.
    List<Node> picture() {
        List<Node> figures = blocksAfter(heading).takeWhile(block -> !(block instanceof TableBlock))
                .dropWhile(block -> !isFigure(block)).toList();
        return figures.isEmpty() ? section("In one picture") : figures;
    }

    private static boolean isFigure(Node block) {
        return block.getFirstChild() instanceof Image
                || block instanceof HtmlBlock html && html.getLiteral().startsWith("<figure");
    }

    /// An edit that violates a law, and the command that runs the law's test.
    List<Node> breakIt() {
        return section("Break it");
    }

    private List<Node> section(String title) {
        return heading(readme, title).stream().flatMap(GuidedPath::blocksAfter).toList();
    }

    /// What a path without a recorded example offers instead.
    List<Node> sample() {
        return heading(readme, SAMPLE_HEADING).stream().flatMap(GuidedPath::blocksAfter).toList();
    }

    /// The start of the README's section on laws: a table of the central ones, or a reference to another module's.
    List<Node> laws() {
        return section("The laws");
    }

    List<Step> steps() {
        return steps;
    }

    /// The example that the README links in the path's section.
    Optional<Story> story() {
        return story;
    }

    Path address() {
        return address(readme);
    }

    /// Beside the README, so that the links in its notes stay right.
    static Path address(BookPage readme) {
        return readme.address().resolveSibling("core-idea.html");
    }

    String title() {
        return readme.title() + ": the core idea in 30 minutes";
    }

    List<Member> members() {
        return steps.stream().flatMap(step -> members(step).stream()).toList();
    }

    List<Member> members(Step step) {
        return step.names().stream().flatMap(name -> members(step, name).stream()).toList();
    }

    /// All overloads of a name.
    List<Member> members(Step step, Code name) {
        return index.named(step.file(), name.getLiteral());
    }

    /// Links this page from the README, and each name in the table to its place on this page, where it may be folded.
    void linkFromReadme() {
        String href = new Hrefs(readme.address()).to(address());
        BookLinks.insertAfter(heading, Hrefs.link(href, "Read this path as one page") + ", with its code.");
        for (Step step : steps) {
            for (Code name : step.names()) {
                name.insertBefore(Laws.html("<a href=\"%s#%s\">".formatted(href, escaped(anchor(step, name)))));
                name.insertAfter(Laws.html("</a>"));
            }
        }
    }

    /// Whether the step before it is in the same file.
    boolean isContinuation(Step step) {
        int position = steps.indexOf(step);
        return position > 0 && steps.get(position - 1).file().equals(step.file());
    }

    long number(Step step) {
        return steps.subList(0, steps.indexOf(step) + 1).stream().filter(other -> !isContinuation(other)).count();
    }

    /// Splitting a row changes no address, because a continuation's has its file's number and its own row.
    String anchor(Step step) {
        return "step-" + number(step) + (isContinuation(step) ? "-row-" + (steps.indexOf(step) + 1) : "");
    }

    String anchor(Step step, Code name) {
        return "step-" + number(step) + "-" + name.getLiteral();
    }
}
