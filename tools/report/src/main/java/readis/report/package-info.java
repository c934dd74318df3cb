/// Score cards and their file formats, and the grading of a class: from a course platform's export to its upload.
///
/// The law: every cell of the upload is the student's true mark or is unchanged, and the output explains every cell that is
/// unchanged or replaced. Where the files cannot prove a match, a line that begins with `check` says so, and only such a
/// mark may be wrong. `ClassProperties` checks this.
///
/// A file name gives a [Label]: a name, and perhaps a number. The name is looked up in the [NameIndex] and the
/// [OtherColumn], and the number in the [NumberColumn]. In [Matching], the first rule that applies decides:
///
/// 1. An anonymous submission from Canvas is no one's.
/// 2. If two parts of the label point at different students, it is no one's.
/// 3. If the roster has the platform's numbers, but not this one, it is no one's.
/// 4. If the name is a team's, it is every member's.
/// 5. If the number is a student's, and the name agrees or the column is trusted, it is that student's.
/// 6. If the name fits exactly one student, it is that student's.
/// 7. Otherwise it is no one's.
///
/// A student who is left with several submissions, certain or possible, gets none. A match that may be wrong is listed.
package readis.report;
