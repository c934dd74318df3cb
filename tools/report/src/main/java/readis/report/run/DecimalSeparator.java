package readis.report.run;

import de.siegmar.fastcsv.reader.CsvRecord;
import java.util.ArrayList;
import java.util.List;
import readis.report.platform.Gradebook;
import readis.report.platform.Platform;
import readis.report.platform.Table;

/// Whether a roster writes `0,5` or `0.5`. Moodle and Canvas always accept a point, but a spreadsheet that expects a decimal
/// comma reads `0.5` as text.
///
/// The first number with decimals decides. It is looked for in this order, and without any the separator is a point:
///
/// 1. any cell with two decimals, as the platforms write them. `1.2` may also be the name of a section
/// 2. the maximum
/// 3. the column of the marks
/// 4. any cell, unless the file is comma-separated. There, `1,2` is more likely a list, such as a student's groups
///
/// @param marks the column of the marks
record DecimalSeparator(Gradebook gradebook, int marks) {

    /// A comma or a point. This parses the whole roster.
    char find() {
        for (String text : evidence()) {
            if (text.matches("\\d+[.,]\\d+")) {
                return text.contains(",") ? ',' : '.';
            }
        }
        return '.';
    }

    private List<String> evidence() {
        Table table = gradebook.table();
        List<String> cells = cellsOutsideLists();
        List<String> evidence = new ArrayList<>(cells.stream().filter(cell -> cell.matches("\\d+[.,]\\d\\d")).toList());
        for (Platform platform : Platform.all().toList()) {
            platform.maximum(table, marks).ifPresent(evidence::add);
        }
        table.rows().forEach(row -> evidence.add(row.cell(marks)));
        if (table.separator() != ',') {
            evidence.addAll(cells);
        }
        return evidence;
    }

    /// As the file has them, because the table's cells have lost the `,00` of whole numbers.
    private List<String> cellsOutsideLists() {
        List<CsvRecord> records = gradebook.file().records(gradebook.table().separator());
        List<Integer> lists = gradebook.table().columns().filter(other -> holdsLists(other, records)).toList();
        List<String> cells = new ArrayList<>();
        for (CsvRecord record : records) {
            for (int field = 0; field < record.getFieldCount(); field++) {
                if (!lists.contains(field)) {
                    cells.add(record.getField(field).strip());
                }
            }
        }
        return cells;
    }

    /// Whether `10,11` in this column of a comma-separated file means 10 and 11: the column has the groups, or also has a
    /// cell such as `3` or `1,2`, which a platform would have written with two decimals.
    private boolean holdsLists(int other, List<CsvRecord> records) {
        if (gradebook.table().separator() != ',' || other == marks) {
            return false;
        }
        for (CsvRecord record : records) {
            String cell = other < record.getFieldCount() ? record.getField(other).strip() : "";
            if (cell.matches("\\d+(,\\d+)*") && !cell.matches("\\d+,\\d\\d")) {
                return true;
            }
        }
        return gradebook.table().isCalledGroup(other);
    }
}
