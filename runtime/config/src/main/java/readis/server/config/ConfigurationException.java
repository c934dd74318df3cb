package readis.server.config;

import java.util.List;
import java.util.stream.Collectors;

/// An invalid configuration. The message gives the location, the cause and the fix of each error.
public final class ConfigurationException extends RuntimeException {

    ConfigurationException(ConfigurationLine line, String reason) {
        super("%s%n>>> '%s'%n%s".formatted(line.place(), line.text(), reason));
    }

    ConfigurationException(String place, String reason) {
        super("%s%n%s".formatted(place, reason));
    }

    public ConfigurationException(String message) {
        super(message);
    }

    /// Combines several errors in one message.
    ConfigurationException(List<ConfigurationException> refusals) {
        super(refusals.stream().map(Throwable::getMessage).collect(Collectors.joining("%n%n".formatted())));
    }
}
