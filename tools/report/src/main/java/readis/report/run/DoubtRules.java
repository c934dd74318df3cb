package readis.report.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// How `--settle` and a run's [Finding]s change the list of doubts. The rules read no file. They keep these invariants,
/// which `DoubtMachineProperties` checks:
///
/// 1. **Only a score, a decision or an assignment settles a doubt.** So it stays open while its student is absent from
///    the export.
/// 2. **A settled doubt covers only its own submission, and only [its own tests][Doubt#holdsFor].** Another submission
///    that cannot be graded is a new doubt.
/// 3. **A decision is about what earlier runs have listed.** It is applied before this run's findings, and is for the last
///    run's tests.
/// 4. **A score replaces a decision.**
/// 5. **A doubt about the tests settles no later doubt once a score has ended it.** `HiddenTaskMachineProperties` checks
///    this one.
///
/// A doubt, open or settled, lasts only as long as its line of the sheet. Once the folder `ada` matches Ada, the line
/// `unmatched ada` is [superseded][EarlierRun#superseded]. If a later run cannot match that folder, it is a new doubt.
///
/// Say that Bob's exported `work.tar.gz` cannot be graded, and the instructor grades its unpacked files. That score resolves
/// the doubt. When the next export has the same archive, Bob keeps the score, and is not listed again.
final class DoubtRules {

    private final DoubtHistory before;
    private final String tests;
    private final List<Doubt> doubts;

    private DoubtRules(DoubtHistory before, String tests) {
        this.before = before;
        this.tests = tests;
        doubts = new ArrayList<>(before.listed());
    }

    /// A decision about a student applies to all of that student's doubts.
    ///
    /// @param decisions by the student's ID
    /// @param lastTests the [GradedTasks#version] of the run that has listed the doubts
    static List<Doubt> afterDecisions(List<Doubt> listed, Map<String, Doubt.State> decisions, String lastTests) {
        List<Doubt> decided = new ArrayList<>();
        for (Doubt doubt : listed) {
            decided.add(doubt.with(decisions.getOrDefault(doubt.student(), doubt.state())));
        }
        return UnmatchedSubmissions.followCandidates(decided, lastTests);
    }

    /// @param before with this run's decisions
    /// @param students the IDs of all lines that the sheet will have
    /// @param tests this run's [GradedTasks#version]
    static List<Doubt> afterRun(DoubtHistory before, List<Finding> findings, Set<String> students, String tests) {
        DoubtRules rules = new DoubtRules(before, tests);
        findings.forEach(rules::apply);
        List<Doubt> doubts = UnmatchedSubmissions.resolveAssigned(rules.doubts, before, findings, tests);
        // A superseded line takes its doubts with it.
        List<Doubt> inSheet = doubts.stream().filter(doubt -> students.contains(doubt.student())).toList();
        return UnmatchedSubmissions.followCandidates(withoutObsolete(inSheet, before.tasks().keySet()), tests);
    }

    private void apply(Finding finding) {
        Optional<Doubt> earlier = before.about(finding.student(), finding.submission());
        // A platform exports the student's latest submission. Any other folder may be the instructor's correction.
        if (finding.source() == Finding.Source.PLATFORM) {
            forgetOtherSubmissions(finding.student(), earlier);
        }
        switch (finding.result()) {
            case Finding.Scored _ -> resolveAll(finding.student());
            case Finding.NoMark noMark -> {
                earlier.ifPresent(doubts::remove);
                doubts.add(noMark.doubt());
                doubts.addAll(noMark.candidates());
            }
        }
    }

    private void forgetOtherSubmissions(String student, Optional<Doubt> aboutThisOne) {
        for (Doubt doubt : before.of(student)) {
            if (!doubt.isCandidate() && !aboutThisOne.equals(Optional.of(doubt))) {
                doubts.remove(doubt);
            }
        }
    }

    private void resolveAll(String student) {
        // Without its hash, a settled doubt would cover every later submission.
        doubts.removeIf(doubt -> doubt.student().equals(student) && doubt.isAboutAnySubmission());
        doubts.replaceAll(doubt -> doubt.student().equals(student) ? doubt.with(new Doubt.Resolved(tests)) : doubt);
    }

    /// Invariant 5: drops the resolved doubts about an outdated score, or about one of these hidden tasks.
    static List<Doubt> withoutObsolete(List<Doubt> doubts, Set<String> hiddenTasks) {
        List<Doubt> rest = new ArrayList<>();
        for (Doubt doubt : doubts) {
            boolean isAboutTheTests = doubt.isOutdated() || !Collections.disjoint(doubt.reason().tasks(), hiddenTasks);
            boolean isObsolete = isAboutTheTests && doubt.isResolved() && !doubt.isUnmatched();
            if (!isObsolete) {
                rest.add(doubt);
            }
        }
        return rest;
    }
}
