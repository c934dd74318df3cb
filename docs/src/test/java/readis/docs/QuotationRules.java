package readis.docs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import readis.docs.Page.Fence;
import readis.docs.Page.Heading;

/// How a page quotes laws and source code. Each method returns the complaints about one page.
final class QuotationRules {

    private static final String ID = "[A-Z]{3}-\\d+";
    /// A law's ID as a label, and the text up to the next list item or blank line.
    private static final Pattern QUOTED_LAW = Pattern.compile(
            "(?:\\*\\*(" + ID + ")[.:]?\\*\\*[.:]?|^ *[-*>] (" + ID + ")[.:])\\s(.+(?:\n(?! *[-*] ).+)*)",
            Pattern.MULTILINE);
    private static final Pattern LINK = Pattern.compile("\\[([^\\]]*)]\\([^)]*\\)");
    /// The class or the Lua file in a fence's info string, without its folder or package.
    private static final Pattern QUOTED_FILE = Pattern.compile("^(?:java|diff) \\S*?([A-Z]\\w*|\\w+\\.lua)");

    private final Map<String, String> laws = new HashMap<>();

    /// @param readmes the pages that state the laws
    QuotationRules(List<Path> readmes) {
        for (Path readme : readmes) {
            Laws.STATEMENT.matcher(Repository.read(readme)).results()
                    .forEach(row -> laws.put(row.group(1), wording(row.group(2))));
        }
    }

    /// Copies of a law, as a labelled paragraph or a table row, that differ from its README.
    List<String> misquotedLaws(Page page) {
        String prose = String.join("\n", page.prose().values());
        List<String> complaints = new ArrayList<>();
        for (MatchResult quote : QUOTED_LAW.matcher(prose).results().toList()) {
            String id = quote.group(1) != null ? quote.group(1) : quote.group(2);
            misquotation(id, quote.group(3)).ifPresent(complaints::add);
        }
        Laws.STATEMENT.matcher(prose).results()
                .forEach(row -> misquotation(row.group(1), row.group(2)).ifPresent(complaints::add));
        return complaints;
    }

    private Optional<String> misquotation(String id, String quoted) {
        if (!laws.containsKey(id)) {
            return Optional.of("there is no law " + id);
        }
        return wording(quoted).equals(laws.get(id)) ? Optional.empty()
                : Optional.of("quote %s exactly, or link to it: %s".formatted(id, laws.get(id)));
    }

    /// Line breaks and link targets depend on the page.
    static String wording(String text) {
        return LINK.matcher(text).replaceAll("$1").replaceAll("\\s+", " ").strip();
    }

    /// Snippets and Break-it edits whose file is named only in the info string, which plain Markdown hides. The name
    /// must come after the last heading, and after the last snippet of another file.
    static List<String> unnamedFiles(Page page) {
        List<String> complaints = new ArrayList<>();
        List<Fence> snippets = page.fences().stream().filter(fence -> fileOf(fence).isPresent()).toList();
        for (Fence snippet : snippets) {
            String file = fileOf(snippet).orElseThrow();
            int heading = page.headings().stream().mapToInt(Heading::line)
                    .filter(line -> line < snippet.line()).max().orElse(0);
            int otherFile = snippets.stream().filter(other -> !fileOf(other).equals(fileOf(snippet))).mapToInt(Fence::line)
                    .filter(line -> line < snippet.line()).max().orElse(0);
            String introduction = proseBetween(page, Math.max(heading, otherFile), snippet.line());
            if (!Pattern.compile("\\b" + Pattern.quote(file) + "\\b").matcher(wording(introduction)).find()) {
                complaints.add("line %s: name %s in the text before this block".formatted(snippet.line(), file));
            }
        }
        return complaints;
    }

    private static Optional<String> fileOf(Fence fence) {
        Matcher name = QUOTED_FILE.matcher(fence.info());
        return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }

    private static String proseBetween(Page page, int from, int to) {
        return page.prose().entrySet().stream().filter(line -> line.getKey() >= from && line.getKey() < to)
                .map(Map.Entry::getValue).collect(Collectors.joining("\n"));
    }
}
