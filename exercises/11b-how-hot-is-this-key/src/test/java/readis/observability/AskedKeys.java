package readis.observability;

import java.util.HashMap;
import java.util.Map;
import readis.protocol.Bytes;
import readis.storage.SipHash;

/// Test fixture that counts key accesses both in your sketch and exactly. Do not modify it.
final class AskedKeys {

    private final SipHash hashing = new SipHash(1, 2);
    private final Map<Integer, Double> exact = new HashMap<>();
    private final CountMinSketch sketch;

    AskedKeys(int rows, int places) {
        sketch = new CountMinSketch(rows, places);
    }

    /// Records accesses to the key with this number.
    void ask(int key, int times) {
        for (int i = 0; i < times; i++) {
            sketch.count(identity(key));
            exact.merge(key, 1.0, Double::sum);
        }
    }

    void fade(double factor) {
        sketch.fade(factor);
        exact.replaceAll((_, count) -> count * factor);
    }

    /// The sketch's estimate for the key.
    double estimate(int key) {
        return sketch.estimate(identity(key));
    }

    /// The key's true access count.
    double exact(int key) {
        return exact.getOrDefault(key, 0.0);
    }

    private long identity(int key) {
        return hashing.hash(Bytes.of(key));
    }
}
