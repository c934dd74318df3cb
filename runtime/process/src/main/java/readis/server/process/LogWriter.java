package readis.server.process;

/// The logger underlying a [Log].
interface LogWriter {

    /// Logs `text`, replacing each `{}` with the next value.
    void write(Log.Level level, String text, Object... values);

    /// Returns the SLF4J logger for `writer`, or one that discards everything if an embedding program has no SLF4J.
    static LogWriter named(Class<?> writer) {
        try {
            return new Slf4jLogWriter(writer);
        } catch (NoClassDefFoundError absent) {
            return (_, _, _) -> { };
        }
    }
}
