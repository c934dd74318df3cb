package readis.server.config;

import java.util.regex.Pattern;
import readis.protocol.OperatingSystem;

/// Recognizes a Windows path in double quotes, as the Explorer's "Copy as path" gives it. There, both `redis.conf` and YAML
/// read a backslash as an escape, so `"C:\temp"` would silently get a tab.
final class QuotedPaths {

    static final String ADVICE =
            "In double quotes, a backslash begins an escape. Write a path with slashes, or use single quotes.";

    private static final Pattern PATH_DIRECTIVE =
            Pattern.compile("(?i)dir|include|loadmodule|unixsocket|[\\w-]*(file|-dir)");
    private static final Pattern DRIVE = Pattern.compile("\"[a-zA-Z]:");
    /// CONFIG REWRITE doubles each backslash, and writes a byte outside of ASCII as `\xc3`. Any other escape is a mistake.
    private static final Pattern MISTAKEN_ESCAPE = Pattern.compile("\"([^\"\\\\]|\\\\\\\\|(?<!:)\\\\x[89a-fA-F])*+\\\\");

    private QuotedPaths() {
    }

    /// @param written the text from the start of the directive's value
    static boolean isMisread(String directive, String written) {
        return PATH_DIRECTIVE.matcher(directive).matches() && MISTAKEN_ESCAPE.matcher(written).lookingAt()
                && (OperatingSystem.IS_WINDOWS || DRIVE.matcher(written).lookingAt());
    }
}
