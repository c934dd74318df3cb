package readis.build;

import java.util.Locale;

/// The Maven profile that the tests run under.
public enum Profile {

    /// `mvn verify`.
    QUICK,
    /// `mvn verify -Pci`: the tests that the quick build leaves out.
    CI,
    /// `mvn verify -Plong`: every test, with a fresh seed.
    LONG;

    public static Profile current() {
        return valueOf(System.getProperty("readis.profile", "quick").toUpperCase(Locale.ROOT));
    }
}
