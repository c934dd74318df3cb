package readis.tls;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import readis.build.Processes;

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
            return Processes.run(new ProcessBuilder(("openssl " + arguments).split(" ", -1)).directory(folder.toFile())
                    .redirectErrorStream(true)).output().strip();
        } catch (IOException missing) {
            return missing.toString();
        }
    }
}
