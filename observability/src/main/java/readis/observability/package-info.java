/// What is the server doing, and what took so long?
///
/// # A tour, in reading order
///
/// 1. [readis.observability.Observability] is the *one observer* of commands: it is told when each begins and ends.
/// 2. [readis.observability.SlowLog] keeps the latest commands that took long (SLOWLOG).
/// 3. [readis.observability.LatencyMonitor] keeps how long events of each kind took, commands among them (LATENCY), with
///    [readis.observability.LatencyGraph] and [readis.observability.LatencyDoctor] for people.
/// 4. [readis.observability.CommandMonitor] shows every command to clients that ask for it (MONITOR).
/// 5. [readis.observability.HotKeys] tells which keys are asked for most (HOTKEYS), by the few counters of a
///    [readis.observability.HotKeySketch].
/// 6. [readis.observability.RequestTrace] takes down what every part of the server does for one request (XRAY).
/// 7. [readis.observability.Redaction] hides passwords from all of them.
/// 8. [readis.observability.metrics] tells Prometheus what INFO tells people.
///
/// # Threads and time
///
/// All runs on the command thread. Durations come in as arguments, the time of day through an
/// [java.time.InstantSource].
package readis.observability;
