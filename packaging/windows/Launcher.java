import module java.base;

/// The verbs of `./readis` on Windows, in a clone or a handout. `readis.cmd` runs this file from source.
/// The reasons for the design are in docs/decisions/0035-windows-launcher.md.
final class Launcher {

    /// `packaging/windows` in a clone, and `lib/launch` in a handout.
    static final Path FOLDER =
            Path.of(System.getProperty("jdk.launcher.sourcefile")).toAbsolutePath().getParent().normalize();
    static final Path HOME = FOLDER.getParent().getParent();
    static final boolean IS_HANDOUT = FOLDER.endsWith("lib/launch");

    private static final List<String> CLONE_VERBS = List.of("test", "example", "book");

    private Launcher() {
    }

    public static void main(String[] arguments) throws InterruptedException {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        // Ctrl-C reaches every process of the console. A running child decides what it means, and the launcher waits.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (status.isDone() || ProcessHandle.current().children().findAny().isPresent()) {
                Runtime.getRuntime().halt(status.join());
            }
        }));
        try {
            status.complete(run(List.of(arguments)));
        } catch (IllegalArgumentException wrongUsage) {
            say(wrongUsage.getMessage() + "; see ./readis help");
            status.complete(2);
        } catch (IllegalStateException failure) {
            say(failure.getMessage());
        } catch (IOException failure) {
            say(failure.toString());
        } finally {
            status.complete(1);
        }
        System.exit(status.join());
    }

    private static int run(List<String> words) throws IOException, InterruptedException {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.stream().skip(1).toList();
        if (IS_HANDOUT && CLONE_VERBS.contains(verb)) {
            throw new IllegalStateException("'%s' needs a clone of the Readis repository".formatted(verb));
        }
        return switch (verb) {
            case "server", "sentinel" -> server(words);
            case "failover-demo", "cluster", "bench", "rdb", "aof", "check" ->
                    Program.TOOLS.run("readis.server.tools.ToolsMain", words);
            case "--version", "-v" -> server(List.of("--version"));
            case "cli" -> Program.CLIENT.run("readis.client.Main", rest);
            case "test" -> asksForHelp(rest) ? help(verb) : Tests.run(rest);
            case "grade" -> asksForHelp(rest) && !IS_HANDOUT
                    ? print(Files.readString(HOME.resolve("exercises/kit/grade-help.txt")))
                    : Program.KIT.run("readis.kit.Grade", rest);
            case "simulate" -> IS_HANDOUT || rest.stream().anyMatch(word -> word.matches("--(exercise|answer|mutant)(=.*)?"))
                    ? Program.KIT.run("readis.kit.Simulate", rest)
                    : Program.SIMULATOR.run("readis.simulation.SimulateCommand", rest);
            case "book" -> Program.BOOK.run("readis.site.BookCommand", Jvm.words("--project", HOME, rest));
            case "example" -> example(rest);
            case "jdk" -> asksForHelp(rest) ? help(verb) : print(System.getProperty("java.home"));
            case "help", "--help", "-h" -> help("");
            case "install", "uninstall", "package" -> throw new IllegalStateException("'" + verb + "' needs Linux or WSL");
            case String _ when words.isEmpty() || verb.startsWith("--") -> opensRepl(words) ? ServerWithRepl.run(words)
                    : server(Jvm.words("server", words));
            // The rest of -aSECRET or redis://:SECRET@host is not printed.
            default -> throw new IllegalArgumentException("unknown command '" + verb.replaceAll("^(-.).*|:.*", "$1") + "'");
        };
    }

    private static int server(List<String> words) throws IOException, InterruptedException {
        return Program.SERVER.run("readis.server.Main", words);
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
    private static boolean opensRepl(List<String> settings) {
        return System.console() != null && System.console().isTerminal() && !settings.contains("--daemonize");
    }

    private static int example(List<String> words) throws IOException, InterruptedException {
        String file = words.isEmpty() ? "" : words.getFirst();
        if (asksForHelp(List.of(file))) {
            return help("example");
        }
        if (!file.endsWith(".java") || !new File(file).isFile()) {
            throw new IllegalArgumentException("example needs an existing .java file, not '" + file + "'");
        }
        List<String> arguments = words.subList(1, words.size());
        return ExampleFile.needsLibraries(Path.of(file)) ? Program.EXAMPLE.run(file, arguments)
                : Program.EXAMPLE.runWithoutBuild(file, arguments);
    }

    private static boolean asksForHelp(List<String> words) {
        return words.contains("--help") || words.contains("-h");
    }

    /// Prints the usage of `verb`, or all of the help if it is empty.
    private static int help(String verb) throws IOException {
        Files.readAllLines(FOLDER.resolve("help.txt")).stream()
                .filter(line -> verb.isEmpty() || line.startsWith("  ./readis " + verb))
                .filter(line -> !IS_HANDOUT || CLONE_VERBS.stream().noneMatch(absent -> line.contains("./readis " + absent)))
                .forEach(System.out::println);
        return 0;
    }

    private static int print(String text) {
        text.lines().forEach(System.out::println);
        return 0;
    }

    static void say(String message) {
        System.err.println("readis: " + message);
    }
}
