package readis.report.run;

import java.util.List;

/// The column `status` of `grades.csv`.
///
/// @param text as the sheet has it
record Status(Kind kind, String text) {

    static final Status MISSING = new Status(Kind.MISSING, "missing");
    static final Status NOT_GRADED = new Status(Kind.NOT_GRADED, "not graded");
    static final Status SETTLED = new Status(Kind.SETTLED, "settled");

    enum Kind {
        /// The student's code has compiled, and the tests have run.
        TESTED,
        /// Any other result that has a score, such as `compile error` or `rejected`.
        UNTESTED,
        MISSING,
        NOT_GRADED,
        SETTLED
    }

    static Status of(String text) {
        for (Status known : List.of(MISSING, NOT_GRADED, SETTLED)) {
            if (known.text.equals(text)) {
                return known;
            }
        }
        boolean isTested = text.equals("graded") || text.equals("timeout");
        return new Status(isTested ? Kind.TESTED : Kind.UNTESTED, text);
    }
}
