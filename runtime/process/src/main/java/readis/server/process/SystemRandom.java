package readis.server.process;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/// Numbers that nobody can guess, from the system (Redis: `getRandomBytes`).
///
/// Java's [SecureRandom] gets them from the same place, but first finds out which security providers there are: a good part
/// of a server's start.
public final class SystemRandom {

    private static final String SOURCE = "/dev/urandom";

    private SystemRandom() {
    }

    /// The source, which stays open for as long as the process runs; Java's own where the system has no such file.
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
