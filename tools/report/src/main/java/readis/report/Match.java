package readis.report;

import java.util.List;
import readis.report.Table.Row;

/// Whose a submission is, by the [MatchingRules].
///
/// @param rows the students whose submission it is or may be
/// @param text how it was matched, or why not
/// @param doubt why the instructor should check the match; usually empty
record Match(List<Row> rows, boolean isCertain, String text, String doubt) {

    static final String BY_NAME = "by name or ID";

    static Match of(List<Row> rows, String method) {
        return new Match(rows, true, method, "");
    }

    /// The submission is one of these students', but none of them gets it.
    static Match oneOf(List<Row> rows, String reason) {
        return new Match(rows, false, reason, "");
    }

    static Match none(String reason) {
        return oneOf(List.of(), reason);
    }

    /// The same match, for the instructor to check.
    Match but(String reason) {
        return new Match(rows, isCertain, text, reason);
    }
}
