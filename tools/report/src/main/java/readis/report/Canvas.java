package readis.report;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Canvas exports one file per upload, named after the student or the team, a user's ID and the upload's ID:
///
///     lovelaceada_LATE_1042_77001_HashSlot-1.java
///     lovelaceada_1042_text.html
record Canvas() implements Platform {

    private static final Pattern NAME =
            Pattern.compile("(?<person>.*?)(?:_LATE|_late)?_(?<user>\\d+)_(?:\\d+_(?<file>.+)|(?:text|link)\\.html)");
    private static final String ANONYMOUS = "(LATE_)?anon_\\w{5}(_.*)?";

    @Override
    public Optional<ExportName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ExportName(this, parts.group("person"), parts.group("user"), "",
                parts.group("person") + "_" + parts.group("user"), Objects.toString(parts.group("file"), "")));
    }

    /// With anonymous grading, a file name has neither the student's name nor the ID.
    static boolean isAnonymous(Student student) {
        return student.name().matches(ANONYMOUS);
    }

    /// Canvas renames a second upload of `run.sh` to `run-1.sh`.
    @Override
    public String originalName(String file) {
        return file.replaceFirst("-\\d{1,2}(?=(\\.\\w+)?$)", "");
    }

    /// `lab_9_1001_ada.zip` and `lab_9_1002_bob.zip` look like two uploads by a student called "lab".
    @Override
    public boolean isEasilyImitated() {
        return true;
    }

    @Override
    public boolean keepsPunctuation() {
        return false;
    }

    @Override
    public boolean numbersTeamsByMember() {
        return true;
    }

    @Override
    public boolean exportsNumbersIn(Gradebook gradebook, int column) {
        return gradebook.table().isCalled(column, "id") && gradebook.table().mostly(column, "\\d+");
    }

    @Override
    public boolean hasWritten(Gradebook gradebook) {
        return gradebook.table().headings().contains("SIS Login ID");
    }

    /// `Lab 9 (31)` has the assignment's ID.
    @Override
    public String title(String heading) {
        return heading.replaceFirst(" \\(\\d+\\)$", "");
    }

    @Override
    public Optional<String> maximum(Table table, int column) {
        return Optional.of(table.pointsPossible().cell(column)).filter(points -> !points.isEmpty());
    }

    /// What Canvas writes instead of the maximum of a column that it computes: `(read only)`, in any language.
    static Optional<String> readOnlyRemark(Table table, int column) {
        return Optional.of(table.pointsPossible().cell(column)).filter(points -> points.matches("\\D+"));
    }
}
