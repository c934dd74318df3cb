package readis.report;

import java.time.Month;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The name that a course platform gives to an exported file or folder. All parts are encoded as in a URI.
///
///     Canvas       lovelaceada_LATE_1042_77001_HashSlot-1.java          lovelaceada_1042_text.html
///     Moodle       Ada Lovelace_1042_assignsubmission_file/             Ada Lovelace_1042_assignsubmission_onlinetext/
///     Blackboard   Lab 9_ada_attempt_2026-03-01-17-45-09_HashSlot.java  Lab 9_ada_attempt_2026-03-01-17-45-09.txt
///     Brightspace  1042-9034 - Ada Lovelace - Mar 1, 2026 545 PM/       1042-9034 - Ada Lovelace - ... PM - HashSlot.java
///
/// @param person the student's or the team's name; on Blackboard, the assignment's title and the username
/// @param number the platform's number of the student or the team; empty on Blackboard and for Moodle's default group
/// @param attempt the time of the attempt, as text that sorts by time; empty if there is none or it cannot be read
/// @param label the name of the student's row if there is no roster
/// @param file what the student called the file; empty for a Moodle folder and for what the platform wrote itself
record ExportName(Platform platform, String person, String number, String attempt, String label, String file) {

    enum Platform { CANVAS, MOODLE, BLACKBOARD, BRIGHTSPACE, NONE }

    private static final Pattern MOODLE = Pattern.compile("((.+?)(?:_(\\d+))?)_assignsubmission_[a-z]+_?(.*)");
    private static final Pattern BLACKBOARD = Pattern.compile("((.+?)_attempt_(\\d{4}(?:-\\d\\d){5}))(?:_(.+)|\\.txt)?");
    private static final Pattern BRIGHTSPACE = Pattern.compile(
            "((\\d+)-\\d+ - (.+?) ?- ((?:(?! - ).){0,30}?\\b20\\d\\d\\b.*?))(?: - (.+)|\\.(?i:zip))?");
    private static final Pattern CANVAS =
            Pattern.compile("(.*?)(?:_LATE|_late)?_(\\d+)_(?:\\d+_(.+)|(?:text|link)\\.html)");
    private static final Pattern TIME = Pattern.compile("(?i)(?:(?<before>\\d\\d?)\\.? )?(?<month>[a-z]{3,})\\.?,? "
            + "(?:(?<after>\\d\\d?),? )?(?<year>\\d{4}) (?<hour>\\d\\d?)[_.:]?(?<minute>\\d\\d)(?:\\h?(?<half>[AP])M)?");

    static Optional<ExportName> parse(String name) {
        Matcher moodle = MOODLE.matcher(name);
        if (moodle.matches()) {
            return Optional.of(new ExportName(Platform.MOODLE, moodle.group(2), Objects.toString(moodle.group(3), ""), "",
                    moodle.group(1) + "_assignsubmission_file", moodle.group(4)));
        }
        Matcher brightspace = BRIGHTSPACE.matcher(FileNames.decode(name));
        if (brightspace.matches()) {
            return Optional.of(new ExportName(Platform.BRIGHTSPACE, FileNames.encode(brightspace.group(3)),
                    brightspace.group(2), sortable(brightspace.group(4)),
                    FileNames.encode(brightspace.group(1)), FileNames.encode(Objects.toString(brightspace.group(5), ""))));
        }
        Matcher blackboard = BLACKBOARD.matcher(name);
        if (blackboard.matches()) {
            return Optional.of(new ExportName(Platform.BLACKBOARD, blackboard.group(2), "", blackboard.group(3),
                    blackboard.group(1), Objects.toString(blackboard.group(4), "")));
        }
        Matcher canvas = CANVAS.matcher(name);
        return !canvas.matches() ? Optional.empty() : Optional.of(new ExportName(Platform.CANVAS, canvas.group(1),
                canvas.group(2), "", canvas.group(1) + "_" + canvas.group(2), Objects.toString(canvas.group(3), "")));
    }

    /// Converts Brightspace's `Oct 5, 2026 924 AM` or `5 October 2026 2124` to `2026-10-05 09:24`. Other forms give "".
    private static String sortable(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches() || (time.group("before") == null) == (time.group("after") == null)) {
            return "";
        }
        int day = Integer.parseInt(time.group(time.group("before") == null ? "after" : "before"));
        int hour = Integer.parseInt(time.group("hour"));
        int hourOfDay = time.group("half") == null ? hour : hour % 12 + (time.group("half").equalsIgnoreCase("P") ? 12 : 0);
        String word = time.group("month").toUpperCase(Locale.ROOT);
        return Stream.of(Month.values()).filter(month -> month.name().startsWith(word)).findFirst()
                .map(month -> String.format(Locale.ROOT, "%s-%02d-%02d %02d:%s",
                        time.group("year"), month.getValue(), day, hourOfDay, time.group("minute"))).orElse("");
    }

    /// The same for all entries of one student, and for no other's. Attempts that cannot be put in order stay apart.
    String owner() {
        return platform != Platform.BRIGHTSPACE ? person + "_" + number
                : attempt.isEmpty() ? label : person.replaceFirst("%20-%20.*", "") + "_" + number;
    }

    /// Canvas renames a second upload of `run.sh` to `run-1.sh`.
    String fileWithoutVersion() {
        return platform == Platform.CANVAS ? file.replaceFirst("-\\d{1,2}(?=(\\.\\w+)?$)", "") : file;
    }
}
