package readis.tls;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// The `openssl` program on the PATH. A test that runs it is skipped without OpenSSL 3.
final class OpenSsl {

    private static final boolean IS_INSTALLED = output(Path.of("."), "version").startsWith("OpenSSL 3");

    private OpenSsl() {
    }

    static String run(Path folder, String arguments) {
        assumeTrue(IS_INSTALLED, "needs OpenSSL 3");
        return output(folder, arguments);
    }

    private static String output(Path folder, String arguments) {
        try {
            Process process = new ProcessBuilder(("openssl " + arguments).split(" ", -1)).directory(folder.toFile())
                    .redirectErrorStream(true).start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException missing) {
            return missing.toString();
        }
    }
}
