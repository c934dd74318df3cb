/// Reads a course platform's export and its gradebook, and decides whose each submission is.
///
/// [MatchingRules] has one method per rule. What differs between course platforms is in the implementations of [Platform].
package readis.report.platform;
