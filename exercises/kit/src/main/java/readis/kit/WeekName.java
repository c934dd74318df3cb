package readis.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A week as a student names it: `3`, or `distributed-6`.
///
/// @param syllabus a part of the syllabus's heading, in lower case; empty for the first syllabus
record WeekName(String syllabus, int number) {

    /// Names the current week, at the top of a student's repository.
    static final String FILE = "week.txt";

    private static final Pattern FORM = Pattern.compile("(?:week *|(\\p{L}.*?)[-: ]+)?(\\d{1,3})");
    private static final int MAX_LENGTH = 100;

    /// @param source where the text is from, for an error
    static WeekName parse(String text, String source) {
        Matcher name = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (text.length() > MAX_LENGTH || !name.matches()) {
            throw new KitException(source + " must name one week and nothing else, such as 3 or distributed-6");
        }
        return new WeekName(Objects.requireNonNullElse(name.group(1), ""), Integer.parseInt(name.group(2)));
    }

    static Optional<WeekName> read(Path repository) {
        return Optional.of(repository.resolve(FILE)).filter(Files::isRegularFile)
                .map(file -> parse(Sources.read(file), FILE));
    }
}
