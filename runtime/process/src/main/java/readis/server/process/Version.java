package readis.server.process;

import readis.protocol.ReleaseVersion;

/// The version numbers that the server reports.
public final class Version {

    /// The version whose behaviour Readis has.
    public static final String REDIS = "7.2.4";
    public static final String READIS = ReleaseVersion.TEXT;

    private Version() {
    }
}
