/// Score cards and their file formats, and the grading of a class: from a course platform's export to its upload.
///
/// The law: every cell of the upload is the student's true mark or is unchanged, and the output explains every cell that is
/// unchanged or replaced. Where the files cannot prove a match, a line that begins with `check` says so, and only such a
/// mark may be wrong. A run that continues an earlier one changes a number only if the student's score has changed, and
/// keeps the card and the row of a student who is not in its export. `ClassProperties` checks all this.
///
/// [MatchingRules] decides whose each submission is, with one method per rule. What differs between course platforms is in
/// the implementations of [Platform].
package readis.report;
