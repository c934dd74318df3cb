package readis.security;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;

/// Parses and writes an ACL file: one line `user NAME RULES...` per user. The whole file is parsed before any user changes,
/// and every error is reported with its line number (Redis: `ACLLoadFromFile`).
final class AclFileText {

    private final String file;
    private final RuleContext context;
    private final Map<Bytes, UserRules> users = new LinkedHashMap<>();
    private final StringBuilder mistakes = new StringBuilder();

    private AclFileText(String file, RuleContext context) {
        this.file = file;
        this.context = context;
    }

    /// The text that [#parse] reads as these users.
    static Bytes of(Users users) {
        return Bytes.ofLatin1(users.all().stream().map(user -> user.saved() + "\n").collect(Collectors.joining()));
    }

    /// The users that `text` describes.
    ///
    /// @param file the file's name, for error messages
    /// @throws InvalidRuleException listing all errors
    static Map<Bytes, UserRules> parse(String file, Bytes text, RuleContext context) {
        AclFileText parser = new AclFileText(file, context);
        String[] lines = ByteOrderMark.strip(text).toLatin1().split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i].replaceAll("^[ \t\r]+|(?<![ \t\r])[ \t\r]+$", "");
            if (!line.isEmpty()) {
                parser.read(i + 1, Arrays.asList(line.split(" ", -1)));
            }
        }
        if (!parser.mistakes.isEmpty()) {
            throw new InvalidRuleException(parser.mistakes
                    + "WARNING: ACL errors detected, no change to the previously active ACL rules was performed");
        }
        return parser.users;
    }

    private void read(int line, List<String> words) {
        String place = file + ":" + line;
        if (!words.getFirst().equals("user") || words.size() < 2) {
            mistakes.append(place).append(" should start with user keyword followed by the username. ");
            return;
        }
        String name = words.get(1);
        if (RuleText.hasSpaces(name)) {
            mistakes.append("'%s: username '%s' contains invalid characters. ".formatted(place, name));
        } else if (users.containsKey(Bytes.ofLatin1(name))) {
            mistakes.append("WARNING: Duplicate user '%s' found on line %s. ".formatted(name, line));
        } else {
            users.put(Bytes.ofLatin1(name), rules(place, words.subList(2, words.size())));
        }
    }

    private UserRules rules(String place, List<String> words) {
        UserRules rules = UserRules.initial(context);
        List<String> joined = new ArrayList<>();
        try {
            joined.addAll(RuleText.joinSelectors(words));
        } catch (InvalidRuleException open) {
            mistakes.append(place).append(": Unmatched parenthesis in selector definition.");
        }
        boolean reportedSyntax = false;
        for (String word : joined) {
            String rule = word.replaceAll("^[\t\r]+|(?<![\t\r])[\t\r]+$", "");
            try {
                rules = rules.with(rule, context);
            } catch (InvalidRuleException refused) {
                if (refused.isUnknownName() || !reportedSyntax) {
                    mistakes.append(mistake(place, rule, refused));
                }
                reportedSyntax |= !refused.isUnknownName();
            }
        }
        return rules;
    }

    /// Quotes the rule only if it names a command, because any other rule may contain a password.
    private static String mistake(String place, String rule, InvalidRuleException refused) {
        return refused.isUnknownName()
                ? "%s: Error in applying operation '%s': %s. ".formatted(place, rule, refused.getMessage())
                : "%s: %s. ".formatted(place, refused.getMessage());
    }
}
