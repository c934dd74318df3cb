package readis.server.heap;

/// Every share of the Java heap by which the server decides something.
public enum HeapShare {

    /// The output that one round may buffer before a publisher has to wait for it to be written.
    ROUND_OUTPUT(1, 32),
    /// What [HeapGuard] holds back, to notice a full heap in time.
    RESERVE(1, 12),
    /// What a snapshot leaves to the garbage collector.
    COLLECTOR(1, 8),
    /// The buffers of all clients, unless `maxmemory-clients` is set.
    CLIENTS(1, 4),
    /// Above this, [HeapLimit] counts before every write.
    NEAR(1, 3),
    /// [HeapGuard] holds no reserve until the heap is this full.
    GUARDED(1, 2),
    /// MEMORY DOCTOR warns above this.
    CROWDED(3, 5),
    /// The limit for data and buffers. The rest is for replies, a save, the collector and the server itself.
    LIMIT(2, 3),
    /// Above this, even the writes that `maxmemory` lets pass may not add data, and no large reply is spared.
    CEILING(3, 4),
    /// Under ZGC, and in a heap of 32 GB or more, a reference takes twice what is counted. The limits apply to this part.
    LONG_REFERENCES(2, 3);

    private final int numerator;
    private final int denominator;

    HeapShare(int numerator, int denominator) {
        this.numerator = numerator;
        this.denominator = denominator;
    }

    /// This share of `heap`, in bytes.
    public long of(long heap) {
        return heap / denominator * numerator;
    }
}
