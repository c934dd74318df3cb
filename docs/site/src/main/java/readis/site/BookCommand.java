package readis.site;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import readis.protocol.OperatingSystem;

/// `./readis book`: writes the book as a site, or the program that its listings build.
@CommandLine.Command(name = "readis book", sortOptions = false,
        description = "Write the book as a site, to be read in a browser.",
        footer = {"", "The site needs no server and no network: open its index.html."})
public final class BookCommand implements Callable<Integer> {

    private static final int MOST_BROKEN_FILES_NAMED = 10;

    @CommandLine.Parameters(paramLabel = "FOLDER", arity = "0..1", description = "Where to write it (default: target/book).")
    private Path folder;

    @CommandLine.Option(names = "--path", paramLabel = "MODULE",
            description = "Write only the guided path of a module, such as protocol, with a new run of its example.")
    private Path module;

    @CommandLine.Option(names = "--program", paramLabel = "CHAPTER",
            description = "Instead of the site, write TinyRedis into FOLDER as it is at the end of a chapter, such as 07, "
                    + "or at the start of a task, such as yt23; and run.sh, which starts it.")
    private String chapter;

    @CommandLine.Option(names = "--solved",
            description = "With --program, include the solutions of the tasks before that chapter or task.")
    private boolean solved;

    @CommandLine.Option(names = "--pdf", paramLabel = "FILE", description = "Also print the chapters to this PDF file.")
    private Path pdf;

    @CommandLine.Option(names = "--browser", paramLabel = "PROGRAM",
            description = "The Chromium or Chrome that prints the PDF (default: on the PATH or in /Applications).")
    private Path browser;

    @CommandLine.Option(names = "--project", hidden = true, description = "The project's folder.")
    private Path project = Path.of("");

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec command;

    @Override
    public Integer call() throws InterruptedException {
        if (browser != null && pdf == null) {
            return fail("--browser only applies to --pdf FILE.");
        }
        if (solved && chapter == null) {
            return fail("--solved only applies to --program: ./readis book --program 09 --solved tiny");
        }
        if (chapter != null && (folder == null || pdf != null)) {
            return fail("--program takes a chapter and a folder, and no --pdf: ./readis book --program 07 tiny");
        }
        if (module != null && (chapter != null || pdf != null)) {
            return fail("--path takes a module, and no --program or --pdf: ./readis book --path protocol");
        }
        try {
            if (chapter != null) {
                return writeProgram();
            }
            write(pdf == null ? Optional.empty() : Optional.of(printer()));
            return CommandLine.ExitCode.OK;
        } catch (FileAlreadyExistsException foreign) {
            return fail(foreign.getFile() + " exists and is not a book. Choose a new or empty folder.");
        } catch (FileSystemException failure) {
            return fail("cannot write " + failure.getMessage() + ". Choose another place.");
        } catch (DeadLinksException | IllegalArgumentException | IOException failure) {
            return fail(failure.getMessage());
        }
    }

    private int writeProgram() throws IOException {
        Project source = new Project(project.toAbsolutePath().normalize());
        TaskSolutions book = solved ? TaskSolutions.before(source, chapter) : TaskSolutions.none(source);
        Program.asOf(book, chapter).write(folder);
        PrintWriter out = command.commandLine().getOut();
        if (solved) {
            out.println("solutions applied: " + (book.solved().isEmpty() ? "none" : String.join(", ", book.solved())));
        }
        Path script = folder.resolve(RunScript.NAME);
        if (!RunScript.writeInto(folder)) {
            out.printf("%s exists, and was left as it is%n", script);
        }
        out.printf("written; compile and run it with:%n");
        commands(script).forEach(line -> out.println("  " + line));
        return CommandLine.ExitCode.OK;
    }

    /// Windows cannot run the script. Its double quotes suit both cmd and PowerShell. Elsewhere the first line sets the
    /// PATH, also for the book's own commands, because the default `javac` may be too old.
    private List<String> commands(Path script) {
        Path classes = folder.resolve("classes");
        Path jdkPrograms = Path.of(System.getProperty("java.home"), "bin");
        return OperatingSystem.IS_WINDOWS
                ? List.of("cd \"" + folder + "\"", "javac -d classes *.java", "java -cp classes TinyRedis")
                : List.of("export PATH=%s:\"$PATH\"".formatted(forShell(jdkPrograms)),
                        "javac -d %s %s/*.java".formatted(forShell(classes), forShell(folder)), forShell(script));
    }

    private static String forShell(Path path) {
        String text = path.toString();
        return text.matches("[\\w./-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private void write(Optional<Chromium> printer) throws IOException, InterruptedException {
        Path root = project.toAbsolutePath().normalize();
        Path target = (folder == null ? root.resolve("target/book") : folder).toAbsolutePath().normalize();
        PrintWriter out = command.commandLine().getOut();
        Book book = new Book(new Project(root));
        if (module != null) {
            Path page = book.writePath(module.normalize(), target, out::println);
            warnOf(book.brokenFiles());
            out.printf("written; open %s%n", page);
            return;
        }
        out.println("reading the source and writing the pages ...");
        int files = book.write(target, out::println);
        warnOf(book.brokenFiles());
        out.printf("%s files written; open %s%n", files, target.resolve("index.html"));
        if (printer.isPresent()) {
            Path file = pdf.toAbsolutePath().normalize();
            out.printf("printing with %s ...%n", printer.get().program());
            book.print(printer.get(), file);
            out.printf("PDF written; open %s%n", file);
        }
    }

    private void warnOf(List<String> brokenFiles) {
        if (!brokenFiles.isEmpty()) {
            PrintWriter err = command.commandLine().getErr();
            err.printf("book: source files that do not compile: %s. Links in the source may be missing or wrong.%n",
                    brokenFiles.size());
            brokenFiles.stream().limit(MOST_BROKEN_FILES_NAMED).forEach(file -> err.println("  " + file));
        }
    }

    /// Checks the options for a PDF before anything is written.
    private Chromium printer() throws IOException {
        if (!pdf.toString().toLowerCase(Locale.ROOT).endsWith(".pdf") || Files.isDirectory(pdf)) {
            throw new IOException("--pdf needs the name of a file that ends in .pdf, not " + pdf);
        }
        if (browser == null) {
            return Chromium.find().orElseThrow(() -> new IOException(
                    "a PDF needs Chromium or Chrome. Neither is in /Applications, and the PATH has none of "
                            + String.join(", ", Chromium.NAMES) + ". Install one, or name it with --browser."));
        }
        if (!Files.isRegularFile(browser) || !Files.isExecutable(browser)) {
            throw new IOException("--browser needs the path of Chromium or Chrome, and " + browser + " is not a program.");
        }
        return new Chromium(browser.toAbsolutePath());
    }

    private int fail(String message) {
        command.commandLine().getErr().println("book: " + message);
        return CommandLine.ExitCode.SOFTWARE;
    }

    /// The command line's way in.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BookCommand()).setExpandAtFiles(false).execute(arguments));
    }
}
