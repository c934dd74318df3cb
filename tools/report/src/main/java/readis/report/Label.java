package readis.report;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;

/// What the file name of a submission says about whose it is.
///
/// @param name of a student or a team; or an ID, unless the platform writes names
/// @param number empty if there is none
record Label(Platform platform, String name, String number) {

    /// A shorter number beside a name is more likely to count teams, labs or versions than to be an ID.
    private static final Pattern NUMBER = Pattern.compile("^(\\d{3,})[-_. ]+|[-_. ]+(\\d{3,})$");
    private static final Pattern END_OF_PREFIX = Pattern.compile("(?<=[-_. ])(?![-_. ]|$)|(?<=\\p{L})(?=\\d)");

    /// The labels of a class, in the same order, without a prefix such as `lab9-` that they share.
    ///
    /// @param isKnown whether the roster has a label's name
    static List<Label> of(List<Student> students, Predicate<Label> isKnown) {
        Map<Label, Long> counts = students.stream().collect(Collectors.groupingBy(Label::of, Collectors.counting()));
        // Canvas has one label per student, so `lab_9_1001_ada` and `lab_9_1002_bob` only resemble its names.
        List<Label> labels = students.stream().map(student -> of(student).platform == Platform.CANVAS
                && counts.get(of(student)) > 1 ? plain(student) : of(student)).toList();
        // Blackboard's prefix is the assignment's title. Any other must be shared by most of the class.
        long onBlackboard = labels.stream().filter(label -> label.platform == Platform.BLACKBOARD).count();
        long needed = onBlackboard > 0 ? onBlackboard : Math.max(2, labels.size() / 2 + 1);
        Map<String, Long> shared = labels.stream().flatMap(Label::prefixes)
                .collect(Collectors.groupingBy(prefix -> prefix, Collectors.counting()));
        return labels.stream().map(label -> label.shortened(prefix -> shared.get(prefix) >= needed, isKnown)).toList();
    }

    private static Label of(Student student) {
        return ExportName.parse(ClassEntry.encodedName(student.parts().getFirst().path()))
                .map(export -> new Label(export.platform(), FileNames.decode(export.person()), export.number()))
                .orElseGet(() -> plain(student));
    }

    private static Label plain(Student student) {
        return new Label(Platform.NONE, student.name().replaceFirst("(?i)\\.(zip|java)$", ""), "");
    }

    /// The longest rest that is known; or else, with the number split off, the longest that is known or the shortest.
    private Label shortened(Predicate<String> isShared, Predicate<Label> isKnown) {
        List<Label> rests = Stream.concat(Stream.of(""), prefixes().filter(isShared)).map(String::length)
                .map(name::substring).filter(one -> platform != Platform.NONE || one.equals(name) || !one.matches("\\d\\d?"))
                .map(rest -> new Label(platform, rest, number)).toList();
        return Stream.concat(rests.stream(), rests.stream().map(Label::withNumber)).filter(isKnown).findFirst()
                .orElse(rests.getLast().withNumber());
    }

    private Stream<String> prefixes() {
        return switch (platform) {
            case NONE -> END_OF_PREFIX.matcher(name).results().map(end -> name.substring(0, end.start()));
            case BLACKBOARD -> Pattern.compile("_").matcher(name).results().map(end -> name.substring(0, end.end()));
            case CANVAS, MOODLE, BRIGHTSPACE -> Stream.empty();
        };
    }

    /// Splits `Ida Voss_70417` or `70417-ivoss`.
    private Label withNumber() {
        Matcher found = NUMBER.matcher(name);
        return platform != Platform.NONE || !found.find() ? this
                : new Label(platform, name.substring(0, found.start()) + name.substring(found.end()),
                        found.group().replaceAll("\\D", ""));
    }

    /// Brightspace may put a group or a username before the student's name.
    List<String> names() {
        return platform != Platform.BRIGHTSPACE ? List.of(name)
                : Stream.concat(Stream.of(name), Stream.of(name.split(" - "))).distinct().toList();
    }
}
