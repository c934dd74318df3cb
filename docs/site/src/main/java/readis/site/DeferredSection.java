package readis.site;

import java.util.List;
import java.util.stream.IntStream;

/// The section of a page that the reader returns to after a later chapter, from the line that says so to the next `##`
/// heading. Its [Listing]s apply at the end of the book, so the chapters in between do not depend on them.
///
/// @param first the number of its first line
/// @param last the number of its last line; less than `first` if the page has no such section
record DeferredSection(int first, int last) {

    private static final String MARKER = "*Return to this section after ";

    static DeferredSection of(String page) {
        List<String> lines = page.lines().toList();
        int marker = indexOf(MARKER, lines, 0);
        return new DeferredSection(marker + 1, indexOf("## ", lines, marker));
    }

    boolean exists() {
        return first <= last;
    }

    boolean contains(int line) {
        return line >= first && line <= last;
    }

    private static int indexOf(String prefix, List<String> lines, int from) {
        return IntStream.range(from, lines.size()).filter(i -> lines.get(i).startsWith(prefix)).findFirst()
                .orElse(lines.size());
    }
}
