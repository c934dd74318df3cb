package readis.storage;

/// Creates a [Dict] whose final size is known, so that it need not rehash while it is filled (Redis: `dictExpand`).
///
/// That matters most for keys that come from another dict. A scan yields them grouped by the low bits of their hashes, so
/// the first ones would all share a few buckets of a table that is still small.
public final class Dicts {

    private static final int MOST_CLAIMED = 1 << 17;

    private Dicts() {
    }

    /// An empty dict with buckets for about `keys` keys.
    public static <V> Dict<V> sizedFor(long keys, SipHash hashing) {
        Dict<V> dict = new Dict<>(hashing);
        dict.expect(keys);
        return dict;
    }

    /// The same for a count from a file or a payload. It may be false, so only a limited table is allocated in advance.
    public static <V> Dict<V> sizedForClaim(long keys, SipHash hashing) {
        return sizedFor(Math.min(keys, MOST_CLAIMED), hashing);
    }
}
