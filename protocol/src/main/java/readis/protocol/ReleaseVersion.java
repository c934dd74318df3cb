package readis.protocol;

import java.util.Optional;

/// The Readis version, which Maven copies from `pom.xml` into each jar. Classes outside a jar have none.
public final class ReleaseVersion {

    public static final String TEXT = Optional.ofNullable(ReleaseVersion.class.getPackage().getImplementationVersion())
            .orElse("development");

    private ReleaseVersion() {
    }
}
