package readis.storage;

import java.util.ArrayList;
import java.util.List;

/// Enumerates command lines, for tests that try every combination of a command's options instead of a random sample.
///
///     Combinations.of("SET k v").thenAnyOf("NX", "XX", "GET").thenOneOf("", "KEEPTTL", "PX 5").lines()   // 8 * 3 lines
///
/// The empty string stands for no option.
public record Combinations(List<String> lines) {

    /// Starts with each of these beginnings.
    public static Combinations of(String... beginnings) {
        return new Combinations(List.of(beginnings));
    }

    /// Appends exactly one of the options.
    public Combinations thenOneOf(String... options) {
        return thenOneOf(List.of(options));
    }

    /// The same for a list, of numbers for example.
    public Combinations thenOneOf(List<?> options) {
        return new Combinations(lines.stream()
                .flatMap(line -> options.stream().map(option -> (line + " " + option).strip())).toList());
    }

    /// Appends every subset of the options, in the given order.
    public Combinations thenAnyOf(String... options) {
        Combinations subsets = this;
        for (String option : options) {
            subsets = subsets.thenOneOf("", option);
        }
        return subsets;
    }

    /// Appends every sequence of at most `length` options: in any order, and with repetitions.
    public Combinations thenSequencesOf(int length, String... options) {
        List<String> all = new ArrayList<>(lines);
        Combinations longest = this;
        for (int i = 0; i < length; i++) {
            longest = longest.thenOneOf(options);
            all.addAll(longest.lines());
        }
        return new Combinations(List.copyOf(all));
    }
}
