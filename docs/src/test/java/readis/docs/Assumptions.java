package readis.docs;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What all laws of a module assume: a section of its README, which the index of laws repeats.
///
/// @param text in Markdown, without the heading; empty if the README has no such section
record Assumptions(Path readme, String text) {

    static final String HEADING = "## Assumptions";
    private static final Pattern SECTION = Pattern.compile("(?ms)^" + HEADING + "\n(.*?)(?=^#|\\z)");
    /// The file and the anchor of a link within the project. Either may be empty.
    private static final Pattern TARGET = Pattern.compile("(?<=]\\()([^):#]*)((?:#[^)]*)?)(?=\\))");

    static Assumptions in(Path readme) {
        Matcher section = SECTION.matcher(Repository.read(readme));
        return new Assumptions(readme, section.find() ? section.group(1).strip() : "");
    }

    /// The text for a page in another folder, with links that lead to the same places.
    String movedTo(Path folder) {
        return TARGET.matcher(text).replaceAll(target -> Matcher.quoteReplacement(relativeTo(folder, target)));
    }

    private String relativeTo(Path folder, MatchResult target) {
        Path file = target.group(1).isEmpty() ? readme : readme.resolveSibling(target.group(1)).normalize();
        return folder.relativize(file).toString().replace(File.separatorChar, '/') + target.group(2);
    }
}
