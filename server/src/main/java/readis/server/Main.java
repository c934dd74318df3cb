package readis.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import readis.server.process.Version;
import readis.tls.LenientHandshakes;

/// The entry point of a server or a sentinel.
@CommandLine.Command(name = "readis", mixinStandardHelpOptions = true,
        description = "Redis, rebuilt in Java so that it can be read.",
        footer = "The other commands need the launcher: see ./readis help.",
        subcommands = {ServeCommand.class, SentinelCommand.class})
public final class Main implements Callable<Integer> {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    /// Runs the subcommand that `arguments` name and exits with its status. The root locale is for libraries and
    /// modules; Readis's own code does not depend on it.
    ///
    /// Servers and sentinels start without picocli. They follow redis-server's command-line grammar, and picocli would
    /// double their startup time, because its class files are too old for the JVM's AOT cache.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        disableNameCache();
        LenientHandshakes.enableInThisJvm();
        Optional<ServeCommand> command = ServeCommand.of(List.of(arguments));
        System.exit(command.isPresent() ? command.get().callOnLargeStack() : commandLine().execute(arguments));
    }

    /// The JVM's DNS cache would hide a master's new address for 30 seconds. Its policy is read once, at the first lookup.
    private static void disableNameCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /// Unknown arguments lead to [#call]. picocli's own error would quote them, and they may include a password.
    static CommandLine commandLine() {
        CommandLine commandLine = new CommandLine(new Main()).setExpandAtFiles(false).setUnmatchedArgumentsAllowed(true);
        commandLine.getCommandSpec().version(version());
        commandLine.getSubcommands().values().forEach(command -> command.getCommandSpec().version(version()));
        return commandLine;
    }

    /// The text of `--version`. Test helpers look for redis-server's field `v=` in it.
    public static String version() {
        return "Readis %s (speaks as Redis %s) v=%2$s commit=%3$s".formatted(Version.READIS, Version.REDIS, commit());
    }

    /// The commit that this jar was built from.
    private static String commit() {
        try (InputStream file = Main.class.getResourceAsStream("commit.txt")) {
            String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.US_ASCII).strip();
            return commit.isEmpty() ? "unknown" : commit;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
