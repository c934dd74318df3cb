package readis.protocol;

/// The system that this program runs on.
public final class OperatingSystem {

    public static final boolean IS_WINDOWS = System.getProperty("os.name").startsWith("Windows");

    private OperatingSystem() {
    }
}
