package readis.site.source;

import static readis.site.Frame.escaped;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import readis.site.BookPage;
import readis.site.Tables;
import readis.site.source.PathStep.Reading;

/// A module's guided path, as its README gives it: an opening, numbered [PathStep]s, and a table of the terms in their
/// source. [PathPage] shows it.
final class GuidedPath {

    static final String HEADING = "The core idea";
    static final String ANCHOR = "the-core-idea";
    static final String TERMS_HEADING = "Terms in the source";
    static final String CLOSING_HEADING = "After the path";

    private final BookPage readme;
    private final Heading heading;
    private final List<PathStep> steps = new ArrayList<>();
    private final SourceIndex index;
    private final Optional<Story> story;

    /// None if the page has no guided path. Its links must still be those of its Markdown file.
    static Optional<GuidedPath> of(BookPage page, SourceIndex index) {
        return heading(page, HEADING).map(heading -> new GuidedPath(page, heading, index))
                .filter(path -> !path.steps.isEmpty());
    }

    /// The files that a page links in its guided path; none if it has no path.
    static List<Path> files(BookPage page) {
        return heading(page, HEADING).stream().flatMap(GuidedPath::wholeSection)
                .flatMap(block -> Tables.all(Link.class, block).stream()).map(link -> BookLinks.fileOf(page, link)).toList();
    }

    private GuidedPath(BookPage readme, Heading heading, SourceIndex index) {
        this.readme = readme;
        this.heading = heading;
        this.index = index;
        wholeSection(heading).filter(Heading.class::isInstance).map(Heading.class::cast)
                .filter(title -> Tables.text(title).matches("\\d+\\. .*"))
                .forEach(title -> steps.add(PathStep.of(readme, steps.size() + 1, title, blocksAfter(title).toList())));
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

    /// With its subsections.
    private static Stream<Node> wholeSection(Heading heading) {
        return Stream.iterate(heading.getNext(), Objects::nonNull, Node::getNext)
                .takeWhile(node -> !(node instanceof Heading next && next.getLevel() <= heading.getLevel()));
    }

    BookPage readme() {
        return readme;
    }

    /// The module's folder, as commands name it.
    String module() {
        return Hrefs.anchorOf(readme.file().getParent());
    }

    /// The README's question, its answer, which links the chapter, the picture and the transcript.
    List<Node> introduction() {
        return withoutAddedLinks(readme.document().getFirstChild());
    }

    /// What the path's section says before its first step.
    List<Node> opening() {
        return withoutAddedLinks(heading);
    }

    private static List<Node> withoutAddedLinks(Node heading) {
        return blocksAfter(heading).filter(block -> !BookLinks.isInserted(block)).toList();
    }

    /// The name and the meaning of each term that the README assigns to a step.
    List<List<TableCell>> terms(PathStep step) {
        return section(TERMS_HEADING).stream().flatMap(block -> Tables.rows(block, "step").stream())
                .filter(row -> Tables.text(row.getFirst()).equals(String.valueOf(step.number())))
                .map(row -> row.subList(1, row.size())).toList();
    }

    /// The links to the chapter's questions, to "Break it" and to the next module.
    List<Node> closing() {
        return section(CLOSING_HEADING);
    }

    /// An edit that violates a law, and the command that runs the law's test.
    List<Node> breakIt() {
        return section("Break it");
    }

    private List<Node> section(String title) {
        return heading(readme, title).stream().flatMap(GuidedPath::blocksAfter).toList();
    }

    /// The start of the README's section on laws: a table of the central ones, or a reference to another module's.
    List<Node> laws() {
        return section("The laws");
    }

    List<PathStep> steps() {
        return steps;
    }

    List<Reading> readings() {
        return steps.stream().flatMap(step -> step.readings().stream()).toList();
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
        return readme.title() + ": the core idea";
    }

    List<Member> members() {
        return readings().stream().flatMap(reading -> members(reading).stream()).distinct().toList();
    }

    Reading firstReading(Member method) {
        return readings().stream().filter(reading -> members(reading).contains(method)).findFirst().orElseThrow();
    }

    List<Member> members(Reading reading) {
        return reading.names().stream().flatMap(name -> members(reading, name).stream()).toList();
    }

    /// All overloads of a name, unless it has parameter types.
    List<Member> members(Reading reading, Code name) {
        return index.named(reading.file(), name.getLiteral());
    }

    /// Adds a link back to the end of this page to the chapter's questions, to which that end sends the reader.
    void linkFromQuestions(Map<Path, BookPage> pages) {
        closing().stream().flatMap(block -> Tables.all(Link.class, block).stream())
                .filter(link -> link.getDestination().endsWith("#check-your-understanding"))
                .flatMap(link -> Stream.ofNullable(pages.get(BookLinks.fileOf(readme, link))))
                .forEach(chapter -> heading(chapter, "Check your understanding").ifPresent(questions -> {
                    String href = new Hrefs(chapter.address()).to(address()) + "#after-the-path";
                    BookLinks.insertAfter(questions, "If you came from the guided path, return to "
                            + Hrefs.link(href, title()) + " after these questions.");
                }));
    }

    /// Links this page from the README, and each name to read to its place on this page.
    void linkFromReadme() {
        String href = new Hrefs(readme.address()).to(address());
        BookLinks.insertAfter(heading, Hrefs.link(href, "Read this path as one page") + ", with its code.");
        for (Reading reading : readings()) {
            for (Code name : reading.names()) {
                name.insertBefore(Laws.html("<a href=\"%s#%s\">".formatted(href, escaped(reading.anchor(name)))));
                name.insertAfter(Laws.html("</a>"));
            }
        }
    }
}
