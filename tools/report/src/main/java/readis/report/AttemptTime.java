package readis.report;

import java.time.Month;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the time in a Brightspace file name, such as `Oct 5, 2026 924 AM` or `5 October 2026 2124`.
final class AttemptTime {

    private static final Pattern TIME = Pattern.compile("(?i)(?:(?<before>\\d\\d?)\\.? )?(?<month>[a-z]{3,})\\.?,? "
            + "(?:(?<after>\\d\\d?),? )?(?<year>\\d{4}) (?<hour>\\d\\d?)[_.:]?(?<minute>\\d\\d)(?:\\h?(?<half>[AP])M)?");

    private AttemptTime() {
    }

    /// Returns text such as `2026-10-05 09:24`, or nothing if the date is in another language or form.
    static Optional<String> sortable(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches() || (time.group("before") == null) == (time.group("after") == null)) {
            return Optional.empty();
        }
        int day = Integer.parseInt(time.group(time.group("before") == null ? "after" : "before"));
        int hour = Integer.parseInt(time.group("hour"));
        int hourOfDay = time.group("half") == null ? hour : hour % 12 + (time.group("half").equalsIgnoreCase("P") ? 12 : 0);
        String word = time.group("month").toUpperCase(Locale.ROOT);
        return Stream.of(Month.values()).filter(month -> month.name().startsWith(word)).findFirst()
                .map(month -> String.format(Locale.ROOT, "%s-%02d-%02d %02d:%s",
                        time.group("year"), month.getValue(), day, hourOfDay, time.group("minute")));
    }
}
