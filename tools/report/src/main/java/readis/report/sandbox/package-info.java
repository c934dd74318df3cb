/// Limits what the processes of a submission can read and write. [Sandbox] is the entry point.
package readis.report.sandbox;
