package readis.server.process;

/// Memory to release after an [OutOfMemoryError]: enough to flush the AOF and log why the server exits.
///
/// Owned by the command thread.
public final class MemoryReserve {

    private static final int SIZE = 1 << 20;
    private static final byte[] NOTHING = new byte[0];

    /// Never read; it only occupies memory.
    @SuppressWarnings("UnusedVariable")
    private byte[] reserve = new byte[SIZE];

    public void release() {
        reserve = NOTHING;
    }
}
