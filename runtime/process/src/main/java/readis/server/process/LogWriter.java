package readis.server.process;

/// The logger beneath a [Log].
interface LogWriter {

    /// Writes `text` with `values` in the place of each `{}`.
    void write(Log.Level level, String text, Object... values);

    /// The logger that SLF4J has for `writer`. A program that uses the server as a library may not have SLF4J; then nothing
    /// is written.
    static LogWriter named(Class<?> writer) {
        try {
            return new Slf4jLogWriter(writer);
        } catch (NoClassDefFoundError absent) {
            return (_, _, _) -> { };
        }
    }
}
