package readis.server.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// What becomes of a line whose directive this server does not have, and what to do about it.
final class UnknownDirective {

    /// What Redis takes as well, and ignores: these settings had an effect once.
    private static final Set<String> WITHOUT_EFFECT = Set.of("list-max-ziplist-entries", "list-max-ziplist-value",
            "lua-replicate-commands");
    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";
    private static final int MOST_MISTAKES = 2;

    private UnknownDirective() {
    }

    /// Why `line` is refused; empty when it asks for nothing.
    ///
    /// @param known the names of all directives
    static Optional<String> refusal(ConfigurationLine line, Collection<String> known) {
        String name = line.name().toLowerCase(Locale.ROOT);
        if (WITHOUT_EFFECT.contains(name) && line.values().size() == 1) {
            return Optional.empty();
        }
        return UnsupportedSettings.has(name) ? UnsupportedSettings.refusal(line)
                : Optional.of("%s. %s".formatted(BAD_DIRECTIVE, remedy(name, known)));
    }

    /// What to say where `line` has too many values, or none.
    static String wrongCount(ConfigurationLine line) {
        return "%s. %s".formatted(BAD_DIRECTIVE, line.values().isEmpty() ? "It needs a value; an empty one is written \"\"."
                : "It has one value: put a value with blanks into quotes.");
    }

    private static String remedy(String name, Collection<String> known) {
        Optional<String> invisible = name.chars().filter(letter -> letter <= ' ' || letter >= 0x7f)
                .mapToObj("U+%04X"::formatted).findFirst();
        if (invisible.isPresent()) {
            return "The name contains the character %s: type it anew.".formatted(invisible.get());
        }
        if (name.contains(".")) {
            return "No module that is loaded has it: load one with loadmodule, or remove the line.";
        }
        return known.stream().filter(other -> distance(name, other) <= MOST_MISTAKES)
                .min(Comparator.comparingInt(other -> distance(name, other)))
                .map(other -> "Is it '%s' that is meant?".formatted(other))
                .orElse("Redis 7.2 does not have it either: remove the line.");
    }

    /// How many letters have to be typed otherwise to make one name of the other (Levenshtein).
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
