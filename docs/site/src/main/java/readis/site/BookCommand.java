package readis.site;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/// `./readis book`: writes the book as a site.
@CommandLine.Command(name = "book", sortOptions = false, description = "Write the book as a site, to be read in a browser.",
        footer = {"", "The site needs no server and no network: open its index.html."})
public final class BookCommand implements Callable<Integer> {

    @CommandLine.Parameters(paramLabel = "FOLDER", arity = "0..1", description = "Where to write it (default: target/book).")
    private Path folder;

    @CommandLine.Option(names = "--project", hidden = true, description = "The project's folder.")
    private Path project = Path.of("");

    @CommandLine.Option(names = "--help", usageHelp = true, description = "Show this help.")
    private boolean help;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec command;

    @Override
    public Integer call() throws IOException {
        Path root = project.toAbsolutePath().normalize();
        Path target = (folder == null ? root.resolve("target/book") : folder).toAbsolutePath().normalize();
        try {
            int files = new Book(new Project(root)).write(target);
            command.commandLine().getOut().printf("%d files written; open %s%n", files, target.resolve("index.html"));
            return CommandLine.ExitCode.OK;
        } catch (FileAlreadyExistsException foreign) {
            command.commandLine().getErr().printf("book: %s exists and is not a book. Choose a new or empty folder.%n",
                    foreign.getFile());
            return CommandLine.ExitCode.SOFTWARE;
        } catch (DeadLinksException dead) {
            command.commandLine().getErr().println("book: " + dead.getMessage());
            return CommandLine.ExitCode.SOFTWARE;
        }
    }

    /// The command line's way in.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BookCommand()).execute(arguments));
    }
}
