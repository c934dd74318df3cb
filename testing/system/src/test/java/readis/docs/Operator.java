package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import readis.build.RedisPrograms;

/// Types the manual's commands into a shell on a [ServiceHost], and obeys their comments.
///
/// It changes only what needs root or a machine of one's own: ports, absolute paths, file owners, `sudo` and `systemctl`.
final class Operator {

    private static final String SYSTEMCTL = "sudo systemctl ";
    /// `-e` turns an error reply into a failure, and a later `-p` overrides this one.
    private static final String SHELL_FUNCTIONS = """
            redis-cli() { "$REDIS_CLI" -e -p "$DEFAULT_PORT" "$@"; }
            readis() { "$JAVA" readis.server.tools.ToolsMain "$@"; }
            sudo() { "$@"; }
            """;

    private record Result(int status, String output) {
    }

    private final ServiceHost host;
    private final Runnable afterEachStep;

    Operator(ServiceHost host, Runnable afterEachStep) {
        this.host = host;
        this.afterEachStep = afterEachStep;
    }

    /// Runs all commands under a heading of the manual.
    void follow(String heading) {
        ManualStep.blocksUnder(heading).forEach(this::follow);
    }

    void follow(List<ManualStep> steps) {
        for (ManualStep step : steps) {
            take(step);
            afterEachStep.run();
        }
    }

    private void take(ManualStep step) {
        if (step.command().startsWith(SYSTEMCTL)) {
            host.systemctl(step.command().substring(SYSTEMCTL.length()));
        } else if (step.isRepeated()) {
            await(() -> step + " succeeds:\n" + host.logs(), () -> succeeds(step, run(step)));
        } else {
            Result result = run(step);
            assertThat(succeeds(step, result)).withFailMessage("%s gave %s", step, result).isTrue();
        }
    }

    private boolean succeeds(ManualStep step, Result result) {
        if (result.status() != 0) {
            return false;
        }
        List<String> lines = result.output().lines().toList();
        return switch (step.condition()) {
            case "the offsets are equal" -> hasEqualOffsets(lines);
            case "the port changes" -> !lines.getLast().equals(host.withRealPorts("6380"));
            default -> Stream.of(host.withRealPorts(step.condition()).split(" and ", -1))
                    .allMatch(result.output()::contains);
        };
    }

    /// A master's ROLE is `master` and its offset, then the host, port and offset of its one replica.
    private static boolean hasEqualOffsets(List<String> role) {
        return role.get(role.indexOf("master") + 1).equals(role.getLast());
    }

    private Result run(ManualStep step) {
        String command = host.withRealPorts(step.command()).replace(" /", " ./").replace(" -o readis -g readis", "");
        Path output = host.root().resolve("step.log");
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", SHELL_FUNCTIONS + command)
                .directory(host.root().toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().putAll(Map.of(
                "REDIS_CLI", RedisPrograms.path("redis-cli"),
                "REDISCLI_AUTH", Service.PASSWORD,
                "DEFAULT_PORT", host.withRealPorts("6379"),
                "JAVA", Service.java(),
                "CLASSPATH", Service.CURRENT_CLASSES));
        try {
            int status = awaitExit(step, shell.start());
            return new Result(status, Files.readString(output));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// redis-cli has no timeout, so a command that a server blocks or pauses would otherwise hang the test.
    private int awaitExit(ManualStep step, Process shell) {
        try {
            await(() -> step + " exits:\n" + host.logs(), () -> !shell.isAlive());
            return shell.exitValue();
        } finally {
            if (shell.isAlive()) {
                shell.descendants().forEach(ProcessHandle::destroyForcibly);
                shell.destroyForcibly();
            }
        }
    }
}
