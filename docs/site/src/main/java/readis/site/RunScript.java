package readis.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The script that starts a compiled [Program]. It does not compile, because the checker limits the time for starting.
final class RunScript {

    static final String NAME = "run.sh";

    /// A student's script also runs on the grader's machine, so the JDK that wrote it is only the second choice.
    private static final String TEXT = """
            #!/bin/sh
            # Starts TinyRedis, and passes on the arguments. Compile it first, here and with JDK 25: javac -d classes *.java
            folder=$(dirname -- "$0")
            # Takes the first of these that is a JDK 25 or later, and otherwise the java on the PATH.
            java=java
            for jdk in "${JAVA_HOME:-}" '%s'; do
                if grep -Eqs '^JAVA_VERSION="(2[5-9]|[3-9][0-9])' "$jdk/release"; then
                    java=$jdk/bin/java
                    break
                fi
            done
            if [ ! -f "$folder/classes/TinyRedis.class" ]; then
                echo "TinyRedis is not compiled. In the folder $folder, run: '${java}c' -d classes *.java" >&2
                exit 1
            fi
            exec "$java" -cp "$folder/classes" TinyRedis "$@"
            """;

    private RunScript() {
    }

    /// Returns false, and writes nothing, if the folder already has something of that name.
    static boolean writeInto(Path folder) throws IOException {
        Path script = folder.resolve(NAME);
        if (Files.exists(script, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        String jdk = System.getProperty("java.home").replace("'", "'\\''");
        Files.writeString(script, TEXT.formatted(jdk), StandardOpenOption.CREATE_NEW);
        if (!script.toFile().setExecutable(true, false)) {
            throw new IOException("cannot make " + script + " executable. Start it with sh.");
        }
        return true;
    }
}
