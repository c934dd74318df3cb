package readis.site;

import java.nio.file.Path;
import java.util.List;
import org.commonmark.node.Node;

/// A page of the project, read.
///
/// @param file where it stands in the project
/// @param title its first heading
/// @param sections its headings below the title, in order
/// @param document what commonmark has made of it
public record BookPage(Path file, String title, List<Section> sections, Node document) {

    /// A heading, and the text up to the next one.
    ///
    /// @param level 1 for the title
    /// @param anchor what a link names behind `#`
    /// @param text the words of its prose, without what is folded away
    /// @param listings the text of its fenced blocks
    /// @param terms those that it defines, which the book sets in italics
    public record Section(int level, String title, String anchor, String text, String listings, List<String> terms) {

        /// A section that has only prose.
        public Section(int level, String title, String anchor, String text) {
            this(level, title, anchor, text, "", List.of());
        }
    }

    /// Where it stands in the site.
    public Path address() {
        return Address.ofPage(file);
    }

    boolean hasAnchor(String anchor) {
        return sections.stream().anyMatch(section -> section.anchor().equals(anchor));
    }
}
