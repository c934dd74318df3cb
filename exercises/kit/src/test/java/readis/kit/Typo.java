package readis.kit;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// One typing mistake in a source file.
///
/// @param index which token or line, modulo their number
record Typo(Edit edit, Unit unit, int index) {

    enum Edit { DELETE, DOUBLE, SWAP_WITH_NEXT }

    /// Braces are tokens too, but cause the most misleading errors, so they are drawn more often.
    enum Unit { TOKEN, BRACE, LINE }

    String applyTo(String text) {
        String regex = switch (unit) {
            case TOKEN -> "//.*|\\w+|\\S";
            case BRACE -> "//.*|[{}]";
            case LINE -> "\\S.*";
        };
        List<MatchResult> units = Pattern.compile(regex).matcher(text).results()
                .filter(found -> !found.group().startsWith("//")).toList();
        int chosen = index % (edit == Edit.SWAP_WITH_NEXT ? units.size() - 1 : units.size());
        MatchResult target = units.get(chosen);
        String before = text.substring(0, target.start());
        return switch (edit) {
            case DELETE -> before + text.substring(target.end());
            case DOUBLE -> before + target.group() + (unit == Unit.LINE ? "\n" : " ") + text.substring(target.start());
            case SWAP_WITH_NEXT -> {
                MatchResult next = units.get(chosen + 1);
                String between = text.substring(target.end(), next.start());
                yield before + next.group() + between + target.group() + text.substring(next.end());
            }
        };
    }
}
