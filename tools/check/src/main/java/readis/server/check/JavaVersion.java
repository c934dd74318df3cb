package readis.server.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import readis.report.sandbox.Sandbox;

/// The version of the `java` that a command runs, to decide whether TinyRedis can use it.
///
/// @param program the command's first word if that is the path of a `java`, and otherwise `java`
/// @param number empty if there is no such program, or it does not say
record JavaVersion(String program, Optional<Integer> number) {

    private static final int NEEDED = 25;
    /// Java 8 calls itself 1.8.
    private static final Pattern VERSION = Pattern.compile("version \"(?:1\\.)?(\\d{1,3})");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    static JavaVersion of(List<String> command, Sandbox sandbox) throws IOException {
        String program = command.getFirst().matches(".*[/\\\\]java(\\.exe)?") ? command.getFirst() : "java";
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (ChildProcess java = ChildProcess.start(List.of(program, "-version"), Path.of("."), sandbox, output)) {
            java.awaitExit(Deadline.after(TIMEOUT));
        }
        return new JavaVersion(program, VERSION.matcher(output.toString(StandardCharsets.UTF_8)).results().findFirst()
                .map(found -> Integer.valueOf(found.group(1))));
    }

    boolean runsTinyRedis() {
        return number.orElse(0) >= NEEDED;
    }

    /// Names both versions, if this one is known to be too old.
    Optional<String> advice() {
        return number.filter(_ -> !runsTinyRedis()).map(old -> ("TinyRedis needs Java %s, but '%s' is Java %s. Put the "
                + "folder bin of a JDK %1$s first on the PATH, and begin the command with plain 'java'.\n")
                .formatted(NEEDED, program, old));
    }
}
