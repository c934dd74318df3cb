package readis.site;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One edit to the book's [Program]: a caption in bold, and the fenced block after it. The caption is ordinary Markdown, so
/// the reader and the build follow the same instruction.
///
///     **Create `Dict.java`:**                        the block is the whole file
///     **Replace `Dict.java`:**                       the same, for a file that exists
///     **Add to `Dict.java`:**                        each member of the block goes after the last of its kind
///     **In `Dict.java`, replace `put`:**             the block takes the place of that member
///     **In `Dict.java`, change `put`:**              the block is a diff within that member, or within `the constructor`
///     **In `Dict.java`, delete `get` and `put`.**    there is no block
///
/// A file may be in a subfolder, as in `test/DictProperties.java`.
///
/// @param line the number of the caption's line
/// @param members the names of the members that the caption mentions
record Listing(int line, Verb verb, String file, List<String> members, List<String> code) {

    enum Verb { CREATE, OVERWRITE, ADD, REPLACE, CHANGE, DELETE }

    private static final Pattern CAPTION = Pattern.compile("\\*\\*(Create|Replace|Add to|In) `.*");
    private static final Pattern WHOLE_FILE =
            Pattern.compile("\\*\\*(Create|Replace|Add to) `((?:\\w+/)?\\w+\\.java)`:\\*\\*");
    private static final Pattern ONE_MEMBER =
            Pattern.compile("\\*\\*In `((?:\\w+/)?(\\w+)\\.java)`, (replace|change) (?:`(\\w+)`|the constructor):\\*\\*");
    private static final Pattern DELETION =
            Pattern.compile("\\*\\*In `((?:\\w+/)?\\w+\\.java)`, delete (`\\w+`.*)\\.\\*\\*");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    /// The listings of a page, in order.
    ///
    /// @throws IllegalArgumentException if a caption is malformed or lacks its block; the message starts with its line
    static List<Listing> in(String page) {
        List<String> lines = page.lines().toList();
        List<Listing> listings = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (CAPTION.matcher(lines.get(i)).matches()) {
                listings.add(parse(lines, i + 1));
            }
        }
        return listings;
    }

    /// The name of the file, without its folder and its extension.
    String className() {
        return file.substring(file.indexOf('/') + 1, file.length() - ".java".length());
    }

    private static Listing parse(List<String> lines, int line) {
        String caption = lines.get(line - 1);
        Matcher whole = WHOLE_FILE.matcher(caption);
        if (whole.matches()) {
            Verb verb = switch (whole.group(1)) {
                case "Create" -> Verb.CREATE;
                case "Replace" -> Verb.OVERWRITE;
                default -> Verb.ADD;
            };
            return new Listing(line, verb, whole.group(2), List.of(), block(lines, line, "java"));
        }
        Matcher one = ONE_MEMBER.matcher(caption);
        if (one.matches()) {
            List<String> member = List.of(one.group(4) == null ? one.group(2) : one.group(4));
            return one.group(3).equals("replace")
                    ? new Listing(line, Verb.REPLACE, one.group(1), member, block(lines, line, "java"))
                    : new Listing(line, Verb.CHANGE, one.group(1), member, block(lines, line, "diff"));
        }
        Matcher deletion = DELETION.matcher(caption);
        if (deletion.matches()) {
            List<String> members = NAME.matcher(deletion.group(2)).results().map(name -> name.group(1)).toList();
            return new Listing(line, Verb.DELETE, deletion.group(1), members, List.of());
        }
        throw new IllegalArgumentException(line + ": invalid listing caption; see docs/CONTRIBUTING.md");
    }

    private static List<String> block(List<String> lines, int caption, String language) {
        List<String> rest = lines.stream().skip(caption).dropWhile(String::isBlank).toList();
        if (rest.indexOf("```" + language) != 0 || !rest.contains("```")) {
            throw new IllegalArgumentException(caption + ": a " + language + " block must follow the caption");
        }
        return rest.subList(1, rest.indexOf("```"));
    }
}
