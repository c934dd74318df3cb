package readis.server.process;

/// A little memory that is released when all other is used up: enough to write what clients have been promised, and to say
/// why the server ends.
///
/// Owned by the command thread.
public final class MemoryReserve {

    private static final int SIZE = 1 << 20;
    private static final byte[] NOTHING = new byte[0];

    /// Nobody reads it: it is there to be let go.
    @SuppressWarnings("UnusedVariable")
    private byte[] reserve = new byte[SIZE];

    /// The memory is free from now on.
    public void release() {
        reserve = NOTHING;
    }
}
