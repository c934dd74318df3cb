import module java.base;

/// Shows the progress of a build, as `show_progress` in packaging/build.sh does.
final class ProgressLine {

    /// testing/summary/BuildProgress.java writes it.
    static final Path FILE = Launcher.HOME.resolve("target/build-progress");

    /// Fills a console of 80 columns, so that it covers a longer line before it.
    private static final String REWRITTEN = "\r%-79.79s";
    private static final int SECONDS_BETWEEN_LINES = 10;

    private ProgressLine() {
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
    static void showUntilExit(Process maven, Program program) throws IOException, InterruptedException {
        boolean isTerminal = System.console() != null && System.console().isTerminal();
        String progress = "starting Maven, downloading what it lacks";
        int seconds = 0;
        do {
            // The file is empty while it is being rewritten.
            progress = Files.exists(FILE) ? Files.readString(FILE).lines().findFirst().orElse(progress) : progress;
            String line = "readis: %3s s  building %s: %s".formatted(seconds, name(program), progress);
            if (isTerminal) {
                System.err.printf(REWRITTEN, line);
            } else if (seconds % SECONDS_BETWEEN_LINES == 0) {
                System.err.println(line);
            }
            seconds++;
        } while (!maven.waitFor(1, TimeUnit.SECONDS));
        if (isTerminal) {
            System.err.printf(REWRITTEN + "\r", "");
        }
    }

    private static String name(Program program) {
        return switch (program) {
            case SERVER -> "the server";
            case CLIENT -> "the client";
            case TOOLS -> "the tools";
            case SIMULATOR -> "the simulator";
            case BOOK -> "the book";
            case KIT -> "the grader";
            case EXAMPLE -> "the test library";
        };
    }
}
