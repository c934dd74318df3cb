/// The slow log, the latency monitor, MONITOR, hot keys, request traces and metrics.
///
/// Start with [readis.observability.Observability], which is notified when each command starts and ends. The module's README
/// has the reading order and the laws.
///
/// Everything runs on the command thread. Durations are passed in as arguments, and the time of day comes from an
/// [java.time.InstantSource].
package readis.observability;
