package readis.report.run;

import java.math.BigDecimal;
import java.util.Optional;
import readis.report.Points;
import readis.report.platform.Gradebook;
import readis.report.platform.Platform;
import readis.report.platform.Table;

/// The points that a gradebook says an assignment is worth, and the conversion of marks to them for `--scale`.
///
/// @param hasDecimalComma whether the gradebook writes `87,50`
record Maximum(BigDecimal points, boolean hasDecimalComma) {

    static Optional<Maximum> of(Gradebook gradebook, int column) {
        Table table = gradebook.table();
        String text = Platform.all().flatMap(platform -> platform.maximum(table, column).stream()).findFirst().orElse("");
        // The table's cells have lost the `,00` of whole numbers.
        boolean hasComma = gradebook.file().records(table.separator()).stream().flatMap(row -> row.getFields().stream())
                .filter(cell -> cell.matches("\\d+[.,]\\d\\d")).findFirst().orElse(text).contains(",");
        return Upload.number(text).map(points -> new Maximum(points, hasComma));
    }

    String scale(double score, int fullMark) {
        return Points.scale(score, fullMark, points).stripTrailingZeros().toPlainString()
                .replace('.', hasDecimalComma ? ',' : '.');
    }

    /// Empty if this is the grader's maximum.
    Optional<String> difference(int fullMark) {
        return Optional.of("the roster's maximum is %s, but the grader's is %s".formatted(points.toPlainString(), fullMark))
                .filter(_ -> points.compareTo(BigDecimal.valueOf(fullMark)) != 0);
    }
}
