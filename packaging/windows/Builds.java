import module java.base;

/// Builds a program again if a source of any module, or the program itself, differs from its last build in name, size or
/// time. Inside Maven, testing/summary/StaleOutput.java decides by content what is compiled again.
final class Builds {

    /// The sources outside the modules' `src` folders. StaleOutput writes `target/disturbed` if an IDE has changed a class
    /// during a build, which then counts as an edit.
    private static final List<String> OTHER_SOURCES = List.of("pom.xml", ".mvn", "testing/summary", "target/disturbed");
    /// The checker's jar holds these.
    private static final List<String> STAGES = List.of("docs/course/codecrafters.md", "docs/stages", "tools/check/starter");

    private Builds() {
    }

    static void update(Program program) throws IOException, InterruptedException {
        Path record = program.target.resolve("built-from.txt");
        if (isCurrent(program, record)) {
            return;
        }
        try (Closeable _ = Maven.lock()) {
            // Another launcher may have built it meanwhile.
            if (!isCurrent(program, record)) {
                // Listed first, so that an edit during the build causes another one.
                String sources = sources(program);
                build(program);
                Files.writeString(record, sources + listing(program.output()));
            }
        }
    }

    private static boolean isCurrent(Program program, Path record) throws IOException {
        return Files.exists(record) && Files.readString(record).equals(sources(program) + listing(program.output()));
    }

    private static void build(Program program) throws IOException, InterruptedException {
        // Maven would keep a library that is half copied, or no longer used.
        program.output().forEach(Builds::delete);
        Path log = Launcher.HOME.resolve("target/build.log");
        // By default, Maven keeps a damaged download, and fails on it in every later build. Some mirrors have no checksums.
        boolean isLax = Jvm.optionsIn("READIS_MAVEN_OPTIONS").contains("--lax-checksums");
        boolean isBuilt = runMaven(program, isLax ? List.of() : List.of("--strict-checksums"), log)
                || Files.readString(log, StandardCharsets.ISO_8859_1).contains("no checksums available")
                && runMaven(program, List.of(), log);
        if (!isBuilt) {
            Files.copy(log, System.err);
            reportLockedJars();
            throw new IllegalStateException("the build failed, see above");
        }
    }

    /// Maven keeps the console as its input, or it would not get Ctrl-C. Any other input is meant for the program.
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
    private static boolean runMaven(Program program, List<String> options, Path log)
            throws IOException, InterruptedException {
        Files.deleteIfExists(ProgressLine.FILE);
        boolean isTerminal = System.console() != null && System.console().isTerminal();
        Process maven = Maven.command(Jvm.words(options, "-pl", program.module, "-am", program.goals))
                .redirectInput(isTerminal ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE)
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        maven.getOutputStream().close();
        ProgressLine.showUntilExit(maven, program);
        return maven.waitFor() == 0;
    }

    /// Windows refuses to rename an open file, even to its own name.
    static void reportLockedJars() {
        Stream.of(Program.values()).map(program -> program.file.toFile()).filter(jar -> jar.exists() && !jar.renameTo(jar))
                .forEach(jar -> Launcher.say("a running program locks " + jar + ". Stop it if the build needs that jar"));
    }

    /// Follows no link. Java takes a junction for a folder, so it must be deleted before its content is listed.
    static void delete(Path path) {
        File file = path.toFile();
        if (file.delete() || !file.exists()) {
            return;
        }
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new IllegalStateException("a build is needed, but cannot delete " + file
                    + ". A running server or client locks its jars: stop it, and try again");
        }
        Stream.ofNullable(file.listFiles()).flatMap(Stream::of).map(File::toPath).forEach(Builds::delete);
    }

    private static String sources(Program program) throws IOException {
        Stream<String> ofModules = Maven.modules("").stream().flatMap(name -> Stream.of(name + "/pom.xml", name + "/src"));
        List<String> stages = program == Program.TOOLS || program == Program.KIT ? STAGES : List.of();
        return listing(Jvm.words(OTHER_SOURCES, stages, ofModules.toList()).stream().map(Launcher.HOME::resolve));
    }

    private static String listing(Stream<Path> paths) {
        return paths.map(Path::toFile).flatMap(Builds::files)
                .map(file -> file + " " + file.length() + " " + file.lastModified() + "\n").collect(Collectors.joining());
    }

    /// The files at or below `path`. `Files.walk` would throw if an editor removed one.
    private static Stream<File> files(File path) {
        File[] children = path.listFiles();
        return children == null ? Stream.of(path) : Stream.of(children).sorted().flatMap(Builds::files);
    }
}
