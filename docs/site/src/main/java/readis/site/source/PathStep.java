package readis.site.source;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import readis.site.BookPage;
import readis.site.Tables;

/// One step of a [GuidedPath]: a numbered heading that states an idea, and one or more readings.
record PathStep(int number, String title, List<Reading> readings) {

    /// A line such as ``Read [`File`](path): `a`, `b`.``, and the note before it.
    record Reading(int step, Path file, List<Code> names, Node line) {

        /// The site later replaces some blocks, such as figures, so they are looked up only when the page is written.
        List<Node> note() {
            return Stream.iterate(line.getPrevious(), block -> !(block instanceof Heading || isReadLine(block)),
                    Node::getPrevious).toList().reversed();
        }

        String type() {
            return file.getFileName().toString().replaceFirst("\\.java$", "");
        }

        /// Two files of one step may have a method of the same name, and two of its notes may name the same method.
        String anchor(Code name) {
            String simpleName = name.getLiteral().replaceFirst("\\(.*", "");
            long earlier = Stream.iterate(line.getPrevious(), block -> !(block instanceof Heading), Node::getPrevious)
                    .map(Tables::text).filter(text -> text.matches("Read " + type() + ":.* " + simpleName + "[,.(].*"))
                    .count();
            return "step-" + step + "-" + type() + "-" + simpleName + (earlier == 0 ? "" : "-" + (earlier + 1));
        }
    }

    /// @param blocks those under the heading, whose links must still be those of the Markdown file
    static PathStep of(BookPage readme, int number, Heading heading, List<Node> blocks) {
        return new PathStep(number, Tables.text(heading), blocks.stream().filter(PathStep::isReadLine).map(line -> {
            Link file = Tables.all(Link.class, line).getFirst();
            return new Reading(number, BookLinks.fileOf(readme, file), namesIn(line), line);
        }).toList());
    }

    /// For a page with a short path, which has no page of its own: links each name to read to its place in the file.
    static void linkNames(BookPage page, SourceIndex index) {
        for (Node line : Tables.all(Paragraph.class, page.document()).stream().filter(PathStep::isReadLine).toList()) {
            Link file = Tables.all(Link.class, line).getFirst();
            for (Code name : namesIn(line)) {
                Link link = new Link(file.getDestination(), null);
                name.insertBefore(link);
                link.appendChild(name);
            }
        }
    }

    private static List<Code> namesIn(Node line) {
        return Tables.all(Code.class, line).stream().filter(name -> !(name.getParent() instanceof Link)).toList();
    }

    private static boolean isReadLine(Node block) {
        return block instanceof Paragraph && block.getFirstChild().getNext() instanceof Link
                && Tables.text(block).matches("Read \\S+: \\w+(\\(.*\\))?(, \\w+(\\(.*\\))?)*\\.");
    }

    String anchor() {
        return "step-" + number;
    }
}
