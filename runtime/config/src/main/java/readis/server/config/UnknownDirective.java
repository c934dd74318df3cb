package readis.server.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Error messages, with suggested fixes, for directives that this server does not know.
final class UnknownDirective {

    /// Obsolete settings that Redis also accepts and ignores.
    private static final Set<String> WITHOUT_EFFECT = Set.of("list-max-ziplist-entries", "list-max-ziplist-value",
            "lua-replicate-commands");
    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";
    /// Never advises removing the line: nothing is known about what it protects.
    private static final String CAUTION =
            "If it holds a credential or a restriction, replace it with an equivalent from docs/manual/settings.md.";
    private static final int MAX_EDIT_DISTANCE = 2;

    private UnknownDirective() {
    }

    /// The reason for rejecting `line`; empty if it can be ignored.
    ///
    /// @param known the names of all directives
    static Optional<String> refusal(ConfigurationLine line, Collection<String> known) {
        String name = line.name().toLowerCase(Locale.ROOT);
        if (WITHOUT_EFFECT.contains(name) && line.values().size() == 1) {
            return Optional.empty();
        }
        Optional<String> accepted = NewerSettings.acceptedValue(name);
        if (accepted.isPresent()) {
            return accepted.filter(value -> !value.equalsIgnoreCase(line.value())).map(value ->
                    "Readis lacks this Redis 8 or Valkey setting, and accepts only \"%s\". %s".formatted(value, CAUTION));
        }
        return Optional.of("%s. %s".formatted(BAD_DIRECTIVE, remedy(name, known)));
    }

    /// The message for a line with no value or too many.
    static String wrongCount(ConfigurationLine line) {
        return "%s. %s".formatted(BAD_DIRECTIVE, line.values().isEmpty() ? "It needs a value; an empty one is written \"\"."
                : "It takes one value: quote a value that contains spaces.");
    }

    private static String remedy(String name, Collection<String> known) {
        Optional<String> invisible = name.chars().filter(letter -> letter <= ' ' || letter >= 0x7f)
                .mapToObj("U+%04X"::formatted).findFirst();
        if (invisible.isPresent()) {
            return "The name contains the character %s: retype it.".formatted(invisible.get());
        }
        if (name.contains(".")) {
            return "No loaded module defines it: load one with loadmodule.";
        }
        return known.stream().filter(other -> distance(name, other) <= MAX_EDIT_DISTANCE)
                .min(Comparator.comparingInt(other -> distance(name, other)))
                .map(other -> "Did you mean '%s'?".formatted(other))
                .orElse("Redis 7.2 does not have it either. " + CAUTION);
    }

    /// The Levenshtein distance.
    private static int distance(String one, String other) {
        int[] before = new int[other.length() + 1];
        Arrays.setAll(before, i -> i);
        for (int i = 1; i <= one.length(); i++) {
            int[] now = new int[before.length];
            now[0] = i;
            for (int j = 1; j < now.length; j++) {
                int change = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                now[j] = Math.min(before[j - 1] + change, Math.min(before[j], now[j - 1]) + 1);
            }
            before = now;
        }
        return before[other.length()];
    }
}
