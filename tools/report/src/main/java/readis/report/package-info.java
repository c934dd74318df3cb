/// A score card and its file formats: plain text, Markdown, Gradescope's `results.json` and JUnit XML.
package readis.report;
