package readis.server.tools;

import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import readis.server.Main;
import readis.server.aof.AofCommand;
import readis.server.bench.BenchCommand;
import readis.server.check.CheckCommand;
import readis.server.demo.ClusterCommand;
import readis.server.demo.FailoverDemo;
import readis.server.rdb.RdbCommand;

/// The entry point of the tools, with one subcommand for each. They start servers with this JVM's flags and class path.
@CommandLine.Command(name = "readis", subcommands = {BenchCommand.class, RdbCommand.class, AofCommand.class,
    FailoverDemo.class, ClusterCommand.class, CheckCommand.class})
public final class ToolsMain {

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        CommandLine commandLine = new CommandLine(new ToolsMain()).setExpandAtFiles(false);
        commandLine.getSubcommands().values().forEach(command -> command.getCommandSpec().version(Main.version()));
        CommandLine.IParameterExceptionHandler standard = commandLine.getParameterExceptionHandler();
        return commandLine.setParameterExceptionHandler(
                (mistake, arguments) -> standard.handleParseException(withoutValues(mistake), arguments));
    }

    /// picocli would quote every argument that it cannot place, including the password in `bench -a secret`.
    private static CommandLine.ParameterException withoutValues(CommandLine.ParameterException mistake) {
        if (mistake instanceof CommandLine.UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
            String name = unmatched.getUnmatched().getFirst().replaceFirst("(?s)^(-[^-]|[^=:]*).*", "$1");
            return new CommandLine.UnmatchedArgumentException(mistake.getCommandLine(), List.of(name));
        }
        return mistake;
    }
}
