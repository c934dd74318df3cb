/// One run over a class: grades each submission, and writes the sheet, the cards and the upload. [ClassRun] is the entry
/// point. [ClassOptions] reads the class and refuses a wrong command before it, which is the exit status 2.
///
/// The law: a cell of the upload is the student's true mark, or is unchanged. A run that continues an earlier one changes a
/// number only if the student's score has changed, and keeps the card and the row of a student who is not in its export.
/// `ClassProperties` checks this.
package readis.report.run;
