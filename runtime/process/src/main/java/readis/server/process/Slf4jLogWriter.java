package readis.server.process;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes to SLF4J.
final class Slf4jLogWriter implements LogWriter {

    private final Logger logger;

    Slf4jLogWriter(Class<?> writer) {
        logger = LoggerFactory.getLogger(writer);
    }

    @Override
    public void write(Log.Level level, String text, Object... values) {
        switch (level) {
            case DEBUG -> logger.trace(text, values);
            case VERBOSE -> logger.debug(text, values);
            case NOTICE -> logger.info(text, values);
            case WARNING, NOTHING -> logger.warn(text, values);
        }
    }
}
