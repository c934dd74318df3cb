package readis.report.platform;

import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.report.FileNames;
import readis.report.platform.Table.Row;

/// Brightspace exports a folder per attempt, or single files with the folder's name as a prefix. Its gradebook does not
/// usually have the first number, which is the user's:
///
///     1042-9034 - Ada Lovelace - Mar 1, 2026 545 PM/
///     1042-9034 - Ada Lovelace - Mar 1, 2026 545 PM - HashSlot.java
record Brightspace() implements Platform {

    private static final Pattern NAME = Pattern.compile("(?<label>(?<user>\\d+)-\\d+ - (?<person>.+?) ?- "
            + "(?<time>(?:(?! - ).){0,30}?\\b20\\d\\d\\b.*?))(?: - (?<file>.+)|\\.(?i:zip))?");
    private static final Pattern TIME = Pattern.compile("(?i)(?:(?<before>\\d\\d?)\\.? )?(?<month>[a-z]{3,})\\.?,? "
            + "(?:(?<after>\\d\\d?),? )?(?<year>\\d{4}) (?<hour>\\d\\d?)[_.:]?(?<minute>\\d\\d)(?:\\h?(?<half>[AP])M)?");
    /// In a heading such as `Lab 9 Points Grade <Numeric MaxPoints:100>`.
    private static final Pattern MAXIMUM = Pattern.compile("MaxPoints:(\\d+(?:[.,]\\d+)?)");

    @Override
    public Optional<ExportName> parse(String name) {
        Matcher parts = NAME.matcher(FileNames.decode(name));
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ExportName(this, FileNames.encode(parts.group("person")), parts.group("user"),
                sortable(parts.group("time")), FileNames.encode(parts.group("label")),
                FileNames.encode(Objects.toString(parts.group("file"), ""))));
    }

    /// Converts `Oct 5, 2026 924 AM` or `5 October 2026 2124` to `2026-10-05 09:24`. Other forms give "".
    private static String sortable(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches() || (time.group("before") == null) == (time.group("after") == null)) {
            return "";
        }
        int day = Integer.parseInt(time.group(time.group("before") == null ? "after" : "before"));
        String word = time.group("month").toUpperCase(Locale.ROOT);
        for (Month month : Month.values()) {
            if (month.name().startsWith(word)) {
                return String.format(Locale.ROOT, "%s-%02d-%02d %02d:%s",
                        time.group("year"), month.getValue(), day, hourOfDay(time), time.group("minute"));
            }
        }
        return "";
    }

    private static int hourOfDay(Matcher time) {
        int hour = Integer.parseInt(time.group("hour"));
        if (time.group("half") == null) {
            return hour;
        }
        return time.group("half").equalsIgnoreCase("P") ? hour % 12 + 12 : hour % 12;
    }

    /// Attempts that cannot be put in order stay apart. Those of a team may come from different members.
    @Override
    public String owner(ExportName name) {
        return name.attempt().isEmpty() ? name.label() : name.person().replaceFirst("%20-%20.*", "") + "_" + name.number();
    }

    @Override
    public boolean isIndex(String name) {
        return name.equals("index.html");
    }

    /// A group or a username may precede the student's name.
    @Override
    public List<String> names(String name) {
        return Stream.concat(Stream.of(name), Stream.of(name.split(" - "))).distinct().toList();
    }

    /// The gradebook has names only if they were selected for the export.
    @Override
    public List<Row> students(NameIndex index, String name) {
        return index.hasNames() ? index.byName(name) : index.byUsernameThatSpells(name);
    }

    @Override
    public Match matchByName(Gradebook gradebook, Row student, boolean rosterHasNumbers) {
        return !gradebook.nameColumns().isEmpty() ? Match.of(List.of(student), Match.BY_NAME)
                : Match.of(List.of(student), "by a username that matches the name")
                        .but("the username may belong to another student.");
    }

    @Override
    public boolean needsEveryNumber() {
        return true;
    }

    /// The number may equal an ID by chance, so it does not decide between namesakes.
    @Override
    public boolean nameSupportsNumber(Gradebook gradebook, Label label, List<Row> named, Row student) {
        return named.size() == 1;
    }

    @Override
    public String title(String heading) {
        return heading.replaceFirst(" Points Grade( <.*>)?$", "");
    }

    @Override
    public Optional<String> maximum(Table table, int column) {
        return MAXIMUM.matcher(table.headings().get(column)).results().map(found -> found.group(1)).findFirst();
    }
}
