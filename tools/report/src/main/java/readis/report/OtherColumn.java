package readis.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ExportName.Platform;
import readis.report.Table.Row;

/// The column of a [Gradebook] that has the most of the labels that are not just a student. It usually holds the teams.
///
/// @param best that column and any that are as good; empty if there is none
/// @param isDisputed whether those lead to different rows, so that none is used
record OtherColumn(List<Column> best, boolean holdsTeams, boolean isDisputed) {

    /// A column, with its rows by the [key][Table#key] of their cell.
    record Column(int number, Map<String, List<Row>> rows) {

        /// Team 3 is `3` in a column `Team`. Under another heading, that is a score.
        static Column of(Table table, NameIndex index, int number) {
            String prefix = table.isCalledGroup(number) ? table.headings().get(number) : "";
            return new Column(number, index.index(row -> Stream.of(row.cell(number)).flatMap(cell ->
                    !Gradebook.SCORE.matcher(cell).matches() ? Stream.of(cell.replaceFirst("@\\S+\\.\\w+$", ""))
                            : cell.isEmpty() || prefix.isEmpty() ? Stream.empty() : Stream.of(cell, prefix + cell))
                    .map(Table::key)));
        }

        /// A platform drops punctuation from file names, so `Team 1.1` and `Team 11` may be the same to it.
        List<Row> find(Label label) {
            return label.names().stream().filter(name -> rows.containsKey(Table.key(name))).findFirst().map(name -> {
                List<Row> similar = rows.get(Table.key(name));
                List<Row> exact = similar.stream().filter(row -> row.cell(number).equalsIgnoreCase(name)).toList();
                return exact.isEmpty() || label.platform() == Platform.CANVAS ? similar : exact;
            }).orElse(List.of());
        }
    }

    /// One submission by a tutor must not give its mark to all rows that name the tutor. So the column must have most
    /// labels, unless its heading says that it has the groups, or Canvas confirms it with the number of one member.
    static OtherColumn of(Gradebook gradebook, NameIndex index, List<Column> columns, List<Label> labels) {
        List<Label> rest = labels.stream().filter(one -> index.students(one).isEmpty() || one.names().size() > 1).toList();
        TreeMap<Long, List<Column>> ranked = columns.stream().collect(Collectors.groupingBy(column -> {
            boolean isGroup = gradebook.table().isCalledGroup(column.number());
            List<Label> hits = rest.stream().filter(label -> !column.find(label).isEmpty()
                    && (isGroup || !column.find(label).equals(index.students(label)))).toList();
            long confirmed = hits.stream().filter(label -> label.platform() == Platform.CANVAS
                    && column.find(label).stream().anyMatch(row -> row.cells().contains(label.number()))).count();
            boolean counts = isGroup || confirmed == hits.size() || hits.size() > labels.size() - rest.size();
            return counts ? hits.size() + confirmed : 0;
        }, TreeMap::new, Collectors.toList()));
        List<Column> best = ranked.lastKey() == 0 ? List.of() : ranked.lastEntry().getValue();
        // A platform names a submission after a student or a group, but any other folder may be called `late` or `ida`.
        boolean holdsTeams = best.stream().anyMatch(column -> gradebook.table().isCalledGroup(column.number())
                || (gradebook.mayHoldGroups(column.number()) && labels.stream()
                        .noneMatch(label -> label.platform() == Platform.NONE && !column.find(label).isEmpty())));
        return new OtherColumn(best, holdsTeams,
                best.stream().map(column -> rest.stream().map(column::find).toList()).distinct().count() > 1);
    }

    List<Row> find(Label label) {
        return best.isEmpty() || isDisputed ? List.of() : best.getFirst().find(label);
    }

    /// Whether exactly one team has this name.
    boolean hasTeam(Label label) {
        return holdsTeams && find(label).stream().map(row -> row.cell(best.getFirst().number()).toLowerCase(Locale.ROOT))
                .distinct().count() == 1;
    }

    String headings(Gradebook gradebook) {
        return best.stream().map(one -> "'" + gradebook.heading(one.number()) + "'").collect(Collectors.joining(" and "));
    }
}
