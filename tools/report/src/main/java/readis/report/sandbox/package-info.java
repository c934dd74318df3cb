/// Limits what the processes of a submission can reach, with a [Sandbox], and how long they live, with [Daemons].
package readis.report.sandbox;
