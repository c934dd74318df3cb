package readis.server.check;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.Points;
import readis.server.check.Parts.Part;

/// The results of a stage's parts so far, and the share of the stage's point that they earn. A part without a result is
/// *open*, and one that builds on a failed part is *blocked*.
final class PartResults {

    private enum Status {
        PASSED("ok"), FAILED("X"), SKIPPED("skipped"), BLOCKED("blocked");

        private final String label;

        Status(String label) {
            this.label = label;
        }
    }

    private final Parts parts;
    private final Map<Part, Status> results = new TreeMap<>(Comparator.comparingInt(Part::number));

    PartResults(Parts parts) {
        this.parts = parts;
    }

    /// Records that a run has performed the open parts that end before this step.
    ///
    /// @param wasSkipped whether the condition of a step has not held
    void passBefore(int step, IntPredicate wasSkipped) {
        open().stream().filter(part -> part.end() <= step).forEach(part -> results.put(part,
                wasSkipped.test(part.heading() + 1) ? Status.SKIPPED : isBlocked(part) ? Status.BLOCKED : Status.PASSED));
    }

    void skip(int step) {
        parts.containing(step).ifPresent(part -> results.put(part, Status.SKIPPED));
    }

    /// Returns the part that fails with this step. If the run has taken only its set-up from a part, that is the next one.
    Optional<Part> fail(int step) {
        Optional<Part> failed = Stream.concat(open().stream(), due()).filter(part -> part.end() > step)
                .min(Comparator.comparingInt(Part::number));
        failed.ifPresent(part -> results.put(part, Status.FAILED));
        return failed;
    }

    /// An optional part stays open, because it does not count if the program lacks what it needs.
    void blockDependents() {
        open().stream().filter(part -> isBlocked(part) && !parts.steps().get(part.heading() + 1).isOptional())
                .forEach(part -> results.put(part, Status.BLOCKED));
    }

    /// The steps of the open parts, without the random sequences.
    List<Step.Indexed> remainingSteps() {
        Resumption resumption = new Resumption(parts);
        due().forEach(resumption::add);
        open().stream().filter(this::isBlocked).forEach(resumption::addConditionOf);
        return resumption.steps();
    }

    /// The open parts that are not blocked, and those that they build on.
    private Stream<Part> due() {
        return open().stream().filter(part -> !isBlocked(part))
                .flatMap(part -> Stream.concat(parts.prerequisitesOf(part), Stream.of(part)));
    }

    private boolean isBlocked(Part part) {
        return parts.prerequisitesOf(part).anyMatch(earlier -> results.get(earlier) == Status.FAILED);
    }

    private List<Part> open() {
        return parts.all().stream().filter(part -> !results.containsKey(part)).toList();
    }

    /// Whether the step's part has a result.
    boolean isDecided(int step) {
        return parts.containing(step).filter(results::containsKey).isPresent();
    }

    /// Whether a part is open, and the stage can still reach half.
    boolean isWorthResuming() {
        long possible = open().stream().filter(part -> part.earnsCredit() && !isBlocked(part)).count();
        return !open().isEmpty() && earned() + possible >= lost();
    }

    /// What a failed stage earns with part marks. It is rounded down to two decimals, and so never to 1.
    double share() {
        long percent = 100 * earned() / (earned() + lost());
        return percent >= 50 ? percent / 100.0 : 0;
    }

    private long earned() {
        return countWithCredit(Status.PASSED);
    }

    private long lost() {
        return countWithCredit(Status.BLOCKED) + results.values().stream().filter(status -> status == Status.FAILED).count();
    }

    private long countWithCredit(Status status) {
        return parts.all().stream().filter(part -> part.earnsCredit() && results.get(part) == status).count();
    }

    /// A line for each part that has a result; empty for a stage without parts.
    String table() {
        return results.isEmpty() ? "" : table("");
    }

    /// The table, and how the share follows from it.
    String tableWithMark() {
        return table(" (no credit)") + (share() > 0
                ? "Part marks: %s of the %s parts that count pass, so the stage earns %s.\n"
                        .formatted(earned(), earned() + lost(), Points.text(share()))
                : "Part marks: at least %s parts fail, counting blocked ones. Less than half pass, so the stage earns 0.\n"
                        .formatted(lost()));
    }

    private String table(String noCredit) {
        return "The parts of this stage:\n" + results.keySet().stream().map(part -> row(part, noCredit))
                .collect(Collectors.joining()) + (open().isEmpty() ? "" : "  " + open().size() + " more did not run.\n");
    }

    private String row(Part part, String noCredit) {
        Status status = results.get(part);
        String prefix = "  %-7s %2s. ".formatted(status.label, part.number());
        String note = part.earnsCredit() || status == Status.FAILED ? "" : noCredit;
        return prefix + FailureReport.wrap(part.rule() + note, " ".repeat(prefix.length())) + "\n";
    }
}
