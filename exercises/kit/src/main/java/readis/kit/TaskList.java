package readis.kit;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the value of `--task`: numbers and ranges, such as `2`, `1,3` or `1-3,5`.
final class TaskList {

    private static final Pattern RANGE = Pattern.compile("\\s*(\\d{1,3})(?:-(\\d{1,3}))?\\s*");

    private TaskList() {
    }

    /// The numbers in ascending order, each once.
    static List<Integer> parse(String text) {
        Set<Integer> numbers = new TreeSet<>();
        for (String item : text.split(",", -1)) {
            Matcher range = RANGE.matcher(item);
            if (!range.matches() || first(range) > last(range)) {
                throw new KitException("--task takes task numbers, such as 2, 1,3 or 1-3, not '%s'".formatted(text));
            }
            IntStream.rangeClosed(first(range), last(range)).forEach(numbers::add);
        }
        return List.copyOf(numbers);
    }

    private static int first(Matcher range) {
        return Integer.parseInt(range.group(1));
    }

    private static int last(Matcher range) {
        return range.group(2) == null ? first(range) : Integer.parseInt(range.group(2));
    }
}
