package readis.report.run;

import java.math.BigDecimal;
import java.util.Optional;
import readis.report.Points;
import readis.report.platform.Gradebook;
import readis.report.platform.Platform;

/// The points that a gradebook says an assignment is worth, and the conversion of marks to them for `--scale`.
record Maximum(BigDecimal points) {

    static Optional<Maximum> of(Gradebook gradebook, int column) {
        return Platform.all().flatMap(platform -> platform.maximum(gradebook.table(), column).stream()).findFirst()
                .flatMap(Upload::number).map(Maximum::new);
    }

    String scale(double score, int fullMark) {
        return Points.scale(score, fullMark, points).stripTrailingZeros().toPlainString();
    }

    /// Empty if this is the grader's maximum.
    Optional<String> difference(int fullMark) {
        return Optional.of("the roster's maximum is %s, but the grader's is %s".formatted(points.toPlainString(), fullMark))
                .filter(_ -> points.compareTo(BigDecimal.valueOf(fullMark)) != 0);
    }
}
