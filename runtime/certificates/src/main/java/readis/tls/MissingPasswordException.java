package readis.tls;

import java.io.IOException;
import java.nio.file.Path;

/// A private key is encrypted and no password was given. An interactive program can ask for one and try again.
public final class MissingPasswordException extends IOException {

    private static final long serialVersionUID = 1;

    MissingPasswordException(Path file) {
        super(file + ": the private key is encrypted, and no password was given");
    }
}
