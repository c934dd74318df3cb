import module java.base;

/// Runs a server until the REPL exits. The server has only pipes, so Windows does not send it the console's Ctrl-C.
final class ServerWithRepl {

    /// The status lines of `readis.server.process.ParentProcess`.
    private static final String READY = "readis: ready on port ";
    private static final String CANNOT_SAVE = "readis: cannot save";
    /// Logged if Readis has the port. The next line has the options for a separate server.
    private static final Pattern RUNNING = Pattern.compile("A server is already running on port (\\d+)\\.");
    /// Follows the last line.
    private static final String ENDED = "";
    /// The exit status of a refusal that a retry cannot cure.
    private static final int REFUSED = 78;

    private ServerWithRepl() {
    }

    static int run(List<String> settings) throws IOException, InterruptedException {
        List<String> client = Program.CLIENT.options();
        Process server = Jvm.command(Jvm.words(Program.SERVER.options(), "-Dreadis.parent=stays",
                Launcher.FOLDER.resolve("ChildServer.java"), "server", "--enable-xray-command", "local", settings))
                .redirectErrorStream(true).start();
        Path log = Files.createDirectories(Launcher.HOME.resolve("target")).resolve("server-" + server.pid() + ".log");
        BlockingQueue<String> reports = watch(server, new PrintStream(log.toFile(), StandardCharsets.UTF_8));
        String first = reports.take();
        if (!first.startsWith(READY)) {
            System.err.print(RUNNING.matcher(Files.readString(log)).replaceAll("$0 To connect to it: ./readis cli -p $1"));
            Launcher.say("the server did not start, see above");
            return server.waitFor() == REFUSED ? REFUSED : 1;
        }
        String port = first.substring(READY.length());
        Launcher.say("serving on port %s until you leave; log: %s".formatted(port, log));
        int status = Jvm.command(Jvm.words(client, "readis.client.Main", "--stops-server", "-p", port))
                .inheritIO().start().waitFor();
        reports.removeIf(report -> report.startsWith(CANNOT_SAVE));
        server.getOutputStream().close();
        if (!server.waitFor(3, TimeUnit.SECONDS) && reports.isEmpty()) {
            Launcher.say("waiting for the server to finish a script or save. To exit without saving, run in "
                    + "another terminal: ./readis cli -p %s SHUTDOWN NOSAVE".formatted(port));
        }
        String last = reports.take();
        if (last.startsWith(CANNOT_SAVE)) {
            System.err.println(last);
            throw new IllegalStateException("the server still runs. Fix that, then: ./readis cli -p " + port + " SHUTDOWN");
        }
        server.waitFor();
        return status;
    }

    /// Copies the server's output to `log`, and queues its status lines.
    private static BlockingQueue<String> watch(Process server, PrintStream log) {
        BlockingQueue<String> reports = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> {
            try (log) {
                server.inputReader(StandardCharsets.UTF_8).lines().peek(log::println)
                        .filter(line -> line.startsWith(READY) || line.startsWith(CANNOT_SAVE)).forEach(reports::add);
            } finally {
                reports.add(ENDED);
            }
        });
        return reports;
    }
}
