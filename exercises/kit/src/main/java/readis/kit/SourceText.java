package readis.kit;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Scans Java source that does not parse. After a syntax error, the parser's tree may lack the package or the class, and
/// have nested classes at the top level.
///
/// @param code the text with spaces in place of comments and literals, so that positions stay the same
record SourceText(String code) {

    private static final String LINE_COMMENT = "//.*+";
    /// A comment that is not closed before the next one begins is read as code.
    private static final String BLOCK_COMMENT = "/\\*(?s:(?!/\\*|\\*/).)*+\\*/";
    private static final String TEXT_BLOCK = "\"\"\"(?s:\\\\.|(?!\"\"\").)*+\"\"\"";
    private static final String STRING = "\"(?:\\\\.|[^\"\n])*+\"";
    private static final String CHARACTER = "'\\\\?.'";
    private static final Pattern COMMENT_OR_LITERAL =
            Pattern.compile(String.join("|", LINE_COMMENT, BLOCK_COMMENT, TEXT_BLOCK, STRING, CHARACTER));

    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}++");
    /// In a package's name, a dot may be doubled, have spaces around it, or be mistyped as a comma.
    private static final String DOT = " *+[.,][., ]*+";
    private static final Pattern PACKAGE = Pattern.compile("package\\s++(?!package\\b)(\\w++(?:" + DOT + "\\w++)*+)");
    /// Tried first, because text above it may also have the word "package".
    private static final Pattern COMPLETE_PACKAGE = Pattern.compile(PACKAGE.pattern() + ";");
    /// A first statement such as `pakage readis.protocol;`.
    private static final Pattern MISTYPED_PACKAGE =
            Pattern.compile("\\A\\s*+(?!import|module)(?:\\w++ ++)?([a-z][a-z.]*+);");
    private static final String DECLARATION = "\\b(?:class|interface|enum|record) ++(\\p{Lu}\\p{javaJavaIdentifierPart}*+)";
    private static final Pattern FIRST_CLASS = Pattern.compile("\\A[^{]*?" + DECLARATION);
    private static final Pattern UNINDENTED_CLASS = Pattern.compile("(?m)^(?=\\S)[^{\n]*?" + DECLARATION);

    static SourceText of(String text) {
        return new SourceText(COMMENT_OR_LITERAL.matcher(text).replaceAll(found -> " ".repeat(found.group().length())));
    }

    /// Empty for the unnamed package.
    String packageName() {
        return Stream.of(COMPLETE_PACKAGE, PACKAGE, MISTYPED_PACKAGE).flatMap(this::names).findFirst().orElse("")
                .replaceAll(DOT, ".");
    }

    /// Their simple names. The layout decides, because the braces may be wrong.
    List<String> topLevelClasses() {
        return Stream.of(FIRST_CLASS, UNINDENTED_CLASS).flatMap(this::names).distinct().toList();
    }

    Set<String> words() {
        return WORD.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    boolean hasBraces() {
        return code.contains("{") || code.contains("}");
    }

    boolean isOutsideBraces(long position) {
        return countBefore(position, '{') <= countBefore(position, '}');
    }

    private long countBefore(long position, char wanted) {
        return code.chars().limit(position).filter(character -> character == wanted).count();
    }

    private Stream<String> names(Pattern pattern) {
        return pattern.matcher(code).results().map(found -> found.group(1));
    }
}
