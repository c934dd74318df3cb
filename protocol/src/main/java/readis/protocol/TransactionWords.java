package readis.protocol;

/// Shares the repeated words of a long transaction that is read from an AOF or a master.
///
/// Such a transaction stays in memory until its EXEC, and is usually repetitive: XREADGROUP logs one XCLAIM of 14 words per
/// entry, and only the IDs differ. The writer held one object for the key, one for the group, and so on. Without sharing,
/// the reader would need a larger heap than the writer had.
///
/// Recent words are kept in a direct-mapped cache: each word has one slot, and replaces the word that was there. A collision
/// therefore costs only a duplicate.
///
/// Owned by one thread.
public final class TransactionWords {

    /// Transactions of up to this many commands are not worth the hashing.
    private static final int SHORT_TRANSACTION = 64;
    private static final int SLOTS = 4093;
    private static final Bytes[] NO_CACHE = new Bytes[0];

    /// Empty slots are null. Dropped at EXEC, so that it keeps no deleted value alive.
    private Bytes[] cache = NO_CACHE;
    private boolean isInTransaction;
    private long commands;

    /// Returns a request equal to `request`. Call it for every request, in order, including MULTI and EXEC.
    public Request share(Request request) {
        boolean isMulti = request.name().equalsIgnoreCase("multi");
        if (isMulti || request.name().equalsIgnoreCase("exec")) {
            isInTransaction = isMulti;
            commands = 0;
            cache = NO_CACHE;
            return request;
        }
        if (!isInTransaction || ++commands <= SHORT_TRANSACTION) {
            return request;
        }
        if (cache.length == 0) {
            cache = new Bytes[SLOTS];
        }
        Bytes[] words = new Bytes[request.size()];
        for (int i = 0; i < words.length; i++) {
            words[i] = cached(request.word(i));
        }
        return Request.owning(words);
    }

    private Bytes cached(Bytes word) {
        int slot = Math.floorMod(word.hashCode(), SLOTS);
        if (!word.equals(cache[slot])) {
            cache[slot] = word;
        }
        return cache[slot];
    }
}
