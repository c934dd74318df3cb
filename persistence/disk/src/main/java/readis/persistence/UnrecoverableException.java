package readis.persistence;

/// The server must end now, with no further reply to anybody: it cannot keep what it has promised, or its files cannot be
/// read. The reason has been [told][Notices#warning] before.
public final class UnrecoverableException extends RuntimeException {

    /// The exit status after which `readis.service` does not restart the server (`EX_CONFIG` in `sysexits.h`).
    private static final int DO_NOT_RESTART = 78;

    private final int exitStatus;

    public UnrecoverableException(String reason) {
        this(reason, 1);
    }

    private UnrecoverableException(String reason, int exitStatus) {
        super(reason);
        this.exitStatus = exitStatus;
    }

    /// For a fault that a restart would meet again.
    public static UnrecoverableException permanent(String reason) {
        return new UnrecoverableException(reason, DO_NOT_RESTART);
    }

    public int exitStatus() {
        return exitStatus;
    }
}
