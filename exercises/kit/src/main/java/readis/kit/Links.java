package readis.kit;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.report.FileNames;

/// The links of a page to other files of the project.
final class Links {

    /// A link's text may name an array type, such as `byte[]`.
    private static final Pattern LINK =
            Pattern.compile("(?<!!)\\[((?:[^\\[\\]\n]|\\[])++)]\\(([^()#:\\s]+)(?:#[^()\\s]*)?\\)");

    private Links() {
    }

    /// The files and folders that a page links to.
    static List<Path> targets(Path page) {
        return LINK.matcher(Sources.read(page)).results().map(link -> page.resolveSibling(link.group(2)).normalize())
                .toList();
    }

    /// The text of a page in which words that link to a file that is not there are words and no more.
    ///
    /// @param page where the page is, from the project's root on
    /// @param isThere says of a file or folder, named from the root on, whether it is there
    static String withoutDead(String page, String text, Predicate<String> isThere) {
        Path folder = Path.of("/" + page).getParent();
        return LINK.matcher(text).replaceAll(link -> {
            String target = FileNames.withSlashes(folder.resolve(link.group(2)).normalize().toString()).substring(1);
            return Matcher.quoteReplacement(isThere.test(target) ? link.group() : link.group(1));
        });
    }
}
