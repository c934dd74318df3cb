/// Runs a module's example under the JDK's debug interface (JDI), and records which statements of a guided path ran, with
/// their values. [Recorder][readis.site.recording.Recorder] is the entry point.
///
/// **In the site's JVM.** `Recorder` compiles an [Example][readis.site.recording.Example] and starts a JVM for it.
/// `Statements` finds the variables and calls in each statement. A `Tracer` stops the example at these statements and
/// keeps an `Invocation` for each running method, which reads values through an `Inspector`. `Bytecode` says where
/// to stop, and `Use` which values decide a branch.
///
/// **In the example's JVM.** `ExampleMain` runs the test, and `ValueText` describes its objects, with `ReadisValues`.
package readis.site.recording;
