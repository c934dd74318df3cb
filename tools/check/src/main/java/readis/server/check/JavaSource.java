package readis.server.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The classes that a submitted Java file declares and the names that it mentions. They are found by scanning the text,
/// because an installed Readis has no compiler, and the file may be unfinished.
///
/// @param name the file's path below the folder in which the command runs
/// @param code the text without comments and white space
/// @param types the simple names of the top-level classes
/// @param words every name outside the comments and literals
record JavaSource(Path file, String name, String code, String packageName, List<String> types, Optional<String> publicType,
        Set<String> words) {

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("//[^\n]*+|/\\*(?s:.*?)(?:\\*/|\\z)"
            + "|\"\"\"(?:[^\"\\\\]++|\\\\(?s:.)|\"(?!\"\"))*+\"\"\""
            + "|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\n]|\\\\.[^'\n]{0,5})'");
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+");
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s+([^;\\s]+)");
    private static final Pattern MAIN = Pattern.compile("\\bvoid\\s+main\\s*\\(");
    private static final Pattern TYPE =
            Pattern.compile("(\\bpublic\\b[^;{]*?)?(?<![\\w.])(?:class|interface|enum|record)\\s+(" + WORD + ")");

    static JavaSource scan(Path file, String name, String text) {
        String code = COMMENT_OR_LITERAL.matcher(text)
                .replaceAll(found -> found.group().startsWith("/") ? " " : Matcher.quoteReplacement(found.group()));
        String bare = COMMENT_OR_LITERAL.matcher(text).replaceAll(" ");
        String outline = topLevel(bare);
        // The classes in a compact source file are nested in one that is named after the file.
        List<MatchResult> types = MAIN.matcher(outline).find() ? List.of() : TYPE.matcher(outline).results().toList();
        return new JavaSource(file, name, code.replaceAll("\\s+", ""),
                PACKAGE.matcher(outline).results().map(found -> found.group(1)).findFirst().orElse(""),
                types.stream().map(type -> type.group(2)).toList(),
                types.stream().filter(type -> type.group(1) != null).map(type -> type.group(2)).findFirst(), words(bare));
    }

    static Set<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /// Leaves out what is between braces.
    private static String topLevel(String code) {
        StringBuilder outline = new StringBuilder();
        int depth = 0;
        for (int i = 0; i < code.length(); i++) {
            char character = code.charAt(i);
            if (depth <= 0) {
                outline.append(character);
            }
            depth += character == '{' ? 1 : character == '}' ? -1 : 0;
        }
        return outline.toString();
    }

    boolean isNamedAfter(String type) {
        return ("/" + name).endsWith("/" + type + ".java");
    }

    /// Also by its name, as a compact source file does, or one whose first line is broken.
    boolean provides(String type) {
        return types.contains(type) || (isNamedAfter(type) && !Character.isLowerCase(type.charAt(0)));
    }
}
