package readis.report;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.IntFunction;

/// One student's cell in the [Upload]: whether it gets the mark, and what the output says about it.
///
/// @param old what the roster has
/// @param mark this run's, or else the earlier run's; empty if there is neither
record MarkCell(Outcome outcome, String old, String mark, Action action) {

    enum Action {
        /// The cell is empty, or has the mark in the platform's own words.
        WRITE,
        /// The cell is empty although the earlier run has a score, so that run's upload was not imported.
        WRITE_EARLIER,
        REPLACE,
        /// The cell has the mark already.
        CONFIRM,
        /// There is nothing to write, and nothing to say.
        SKIP,
        /// The score has not changed, so another number in the cell is the instructor's. It is listed, because it
        /// could also be an old mark that the last upload would have replaced.
        KEEP_ADJUSTED,
        KEEP_TEXT,
        KEEP_WITHOUT_MARK
    }

    static MarkCell of(Outcome outcome, String old, IntFunction<String> toMark) {
        String mark = outcome.score().or(outcome::earlierScore).map(toMark::apply).orElse("");
        String oldMark = Platform.all().map(platform -> platform.mark(old)).filter(bare -> !bare.equals(old)).findFirst()
                .orElse(old);
        return new MarkCell(outcome, old, mark, outcome.score().isPresent() ? withNewScore(outcome, old, oldMark, mark)
                : withoutNewScore(outcome, oldMark, mark));
    }

    private static Action withNewScore(Outcome outcome, String old, String oldMark, String mark) {
        Optional<BigDecimal> number = Upload.number(oldMark);
        if (oldMark.isEmpty()) {
            return Action.WRITE;
        }
        if (number.isEmpty()) {
            return Action.KEEP_TEXT;
        }
        if (number.equals(Upload.number(mark))) {
            return old.equals(oldMark) ? Action.CONFIRM : Action.WRITE;
        }
        return outcome.hasSameScoreAsBefore() ? Action.KEEP_ADJUSTED : Action.REPLACE;
    }

    private static Action withoutNewScore(Outcome outcome, String oldMark, String mark) {
        boolean hasEarlierScore = outcome.earlierScore().isPresent();
        if (oldMark.isEmpty()) {
            return hasEarlierScore ? Action.WRITE_EARLIER : Action.SKIP;
        }
        if (!hasEarlierScore || outcome.row().work().isPresent() || Upload.number(oldMark).isEmpty()) {
            return Action.KEEP_WITHOUT_MARK;
        }
        return Upload.number(oldMark).equals(Upload.number(mark)) ? Action.CONFIRM : Action.KEEP_ADJUSTED;
    }

    /// Empty if the cell stays as it is.
    Optional<String> replacement() {
        return switch (action) {
            case WRITE, WRITE_EARLIER, REPLACE -> Optional.of(mark);
            case CONFIRM, SKIP, KEEP_ADJUSTED, KEEP_TEXT, KEEP_WITHOUT_MARK -> Optional.empty();
        };
    }

    boolean hasTheMark() {
        return replacement().isPresent() || action == Action.CONFIRM;
    }

    Optional<String> explanation() {
        String student = outcome.row().label();
        String kept = "kept %s: %s, because ".formatted(student, old);
        return switch (action) {
            case WRITE, CONFIRM, SKIP -> Optional.empty();
            case WRITE_EARLIER -> Optional.of("filled %s: %s, from the earlier run".formatted(student, mark));
            case REPLACE -> Optional.of("replaced %s: %s by %s".formatted(student, old, mark));
            case KEEP_ADJUSTED -> Optional.of(kept + (outcome.score().isPresent() ? "the score is the same as before"
                    : "the student is not in this export") + ". The mark would be " + mark);
            case KEEP_TEXT -> Optional.of(kept + "it is not a number. The mark would be " + mark);
            case KEEP_WITHOUT_MARK -> Optional.of(kept + "there is no new mark");
        };
    }
}
