package readis.server.process;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/// Cryptographically strong random numbers from the operating system (Redis: `getRandomBytes`).
///
/// [SecureRandom] uses the same source, but first loads the security providers, which slows start-up.
public final class SystemRandom {

    private static final String SOURCE = "/dev/urandom";

    private SystemRandom() {
    }

    /// Opens `/dev/urandom` for the life of the process, or falls back to [SecureRandom].
    public static RandomGenerator open() {
        try {
            InputStream source = new FileInputStream(SOURCE);
            return () -> next(source);
        } catch (FileNotFoundException elsewhere) {
            return new SecureRandom();
        }
    }

    private static long next(InputStream source) {
        try {
            return ByteBuffer.wrap(source.readNBytes(Long.BYTES)).getLong();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
