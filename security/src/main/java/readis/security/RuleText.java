package readis.security;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;

/// Rule text from a client or a file, decoded as Latin-1 so that each character is one byte.
final class RuleText {

    private RuleText() {
    }

    /// Whether `text` contains whitespace or NUL, which would split a name or pattern in an ACL file.
    static boolean hasSpaces(String text) {
        return text.chars().anyMatch(letter -> letter == ' ' || letter >= '\t' && letter <= '\r' || letter == 0);
    }

    static boolean hasSpaces(Bytes text) {
        return hasSpaces(text.toLatin1());
    }

    /// Joins a selector that spans several arguments: `(~a*` and `+get)` are one rule (Redis: `ACLMergeSelectorArguments`).
    ///
    /// @throws InvalidRuleException if a closing parenthesis is missing
    static List<String> joinSelectors(List<String> words) {
        List<String> rules = new ArrayList<>();
        int open = -1;
        for (int i = 0; i < words.size(); i++) {
            if (open < 0 && words.get(i).startsWith("(") && !words.get(i).endsWith(")")) {
                open = i;
            } else if (open < 0) {
                rules.add(words.get(i));
            } else if (words.get(i).endsWith(")")) {
                rules.add(String.join(" ", words.subList(open, i + 1)));
                open = -1;
            }
        }
        if (open >= 0) {
            throw new InvalidRuleException(
                    "Unmatched parenthesis in acl selector starting at '" + words.get(open) + "'.");
        }
        return rules;
    }
}
