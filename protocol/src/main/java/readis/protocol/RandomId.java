package readis.protocol;

import java.util.random.RandomGenerator;

/// A random ID for a server, a replication history or a node (Redis: `getRandomHexChars`).
public final class RandomId {

    /// How many hexadecimal digits it has.
    public static final int LENGTH = 40;

    private RandomId() {
    }

    /// Generates an ID.
    public static String draw(RandomGenerator random) {
        StringBuilder digits = new StringBuilder(LENGTH);
        while (digits.length() < LENGTH) {
            digits.append(Character.forDigit(random.nextInt(16), 16));
        }
        return digits.toString();
    }
}
