package readis.sentinel;

import java.util.Optional;

/// The synchronous services that a sentinel needs from its server.
public interface SentinelEnvironment {

    /// Returns the IP address of `host`, or empty if it does not resolve.
    ///
    /// @param mayBeName whether host names are looked up; otherwise only IP literals resolve
    Optional<String> resolve(String host, boolean mayBeName);

    /// Atomically rewrites and syncs the configuration file. Returns false on failure.
    boolean save();

    /// The port on which it listens.
    int port();

    /// The `requirepass` setting, or empty. It is also sent to peers unless `sentinel-pass` is set.
    String password();

    /// The `loglevel` setting, such as `notice`.
    String logLevel();

    void setLogLevel(String word);

    /// Whether `file` exists and is executable.
    boolean isExecutable(String file);
}
