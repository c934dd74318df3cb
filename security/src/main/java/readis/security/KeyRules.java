package readis.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Glob;

/// Which keys may be used, and whether they may be read or written: `~news:*`, `%R~stock:*`.
///
/// @param all whether every key may be used; then there are no patterns
record KeyRules(boolean all, List<Pattern> patterns) {

    static final KeyRules NONE = new KeyRules(false, List.of());
    static final KeyRules ALL = new KeyRules(true, List.of());

    private static final java.util.regex.Pattern FORM =
            java.util.regex.Pattern.compile("(?s)(?:~|%(R|W|RW|WR)~)(.*)", java.util.regex.Pattern.CASE_INSENSITIVE);

    /// The keys that match a pattern, and what may be done with them.
    ///
    /// @param prefix the glob up to its first special character; it rules out most keys much faster than the glob does
    record Pattern(Bytes glob, Bytes prefix, KeyAccess access) {

        Pattern(Bytes glob, KeyAccess access) {
            this(glob, literalPrefix(glob), access);
        }

        private static Bytes literalPrefix(Bytes glob) {
            int end = 0;
            while (end < glob.length() && "*?[\\".indexOf(glob.at(end)) < 0) {
                end++;
            }
            return glob.slice(0, end);
        }

        boolean allows(Bytes key, KeyAccess wanted) {
            return key.startsWith(prefix) && access.covers(wanted) && Glob.of(glob).matches(key);
        }

        @Override
        public String toString() {
            return access.prefix() + glob.toLatin1();
        }
    }

    /// Returns a copy with `rule` added, which begins with `~` or `%`.
    KeyRules with(String rule) {
        if (all) {
            throw new InvalidRuleException("Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and "
                    + "does not have any effect. Try 'resetkeys' to start with an empty list of patterns");
        }
        Matcher parts = FORM.matcher(rule);
        if (!parts.matches() || RuleText.hasSpaces(parts.group(2))) {
            throw new InvalidRuleException(InvalidRuleException.SYNTAX);
        }
        return with(new Pattern(Bytes.ofLatin1(parts.group(2)), access(parts.group(1))));
    }

    private static KeyAccess access(String letters) {
        if (letters == null) {
            return KeyAccess.BOTH;
        }
        String wanted = letters.toUpperCase(Locale.ROOT);
        return new KeyAccess(wanted.contains("R"), wanted.contains("W"));
    }

    /// Repeating a pattern adds to its access.
    private KeyRules with(Pattern added) {
        List<Pattern> result = new ArrayList<>(patterns);
        for (int i = 0; i < result.size(); i++) {
            if (result.get(i).glob().equals(added.glob())) {
                result.set(i, new Pattern(added.glob(), added.access().and(result.get(i).access())));
                return new KeyRules(false, List.copyOf(result));
            }
        }
        result.add(added);
        return new KeyRules(false, List.copyOf(result));
    }

    boolean allow(Bytes key, KeyAccess wanted) {
        for (Pattern pattern : patterns) {
            if (pattern.allows(key, wanted)) {
                return true;
            }
        }
        return all;
    }

    boolean allowEveryKey(KeyAccess wanted) {
        return all || patterns.stream().anyMatch(
                pattern -> pattern.access().covers(wanted) && pattern.glob().equals(Bytes.of("*")));
    }

    /// The rule text.
    @Override
    public String toString() {
        return all ? "~*" : patterns.stream().map(Pattern::toString).collect(Collectors.joining(" "));
    }
}
