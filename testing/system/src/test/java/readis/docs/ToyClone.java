package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A small repository for the launcher in `packaging/windows`, with stand-ins for Maven and for the programs.
///
/// Its Maven logs its arguments, and puts the text of `storage/src` into the jar that it builds. A program prints its name,
/// its arguments and that text. It then reads its input, and exits with the status in the property `status`.
///
/// @param tools the folder that [#compileTools] has filled
record ToyClone(Path root, Path tools) {

    static final Path SOURCES = Repository.here().root().resolve("packaging/windows");

    private static final List<String> MODULES = List.of("storage/lists", "storage", "runtime/heap", "server", "client-cli");
    private static final List<String> PROGRAMS = List.of("readis.server.Main", "readis.client.Main", "readis.kit.Grade",
            "readis.kit.Simulate", "readis.simulation.SimulateCommand", "readis.site.BookCommand",
            "readis.server.tools.ToolsMain");

    private static final String PROGRAM = """
            package %s;
            public class %s {
                public static void main(String[] arguments) throws Exception {
                    System.out.println("%1$s.%2$s " + java.util.List.of(arguments));
                    System.out.println(new String(ClassLoader.getSystemResourceAsStream("built.txt").readAllBytes()));
                    System.in.readAllBytes();
                    System.exit(Integer.getInteger("status", 0));
                }
            }
            """;

    private static final String MAVEN = """
            package org.codehaus.plexus.classworlds.launcher;
            import java.nio.file.*;
            import java.util.*;
            public class Launcher {
                public static void main(String[] arguments) throws Exception {
                    List<String> words = List.of(arguments);
                    Files.writeString(Path.of("maven.log"), String.join(" ", words) + "\\n",
                            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    String text = "";
                    for (Path file : Files.list(Path.of("storage/src")).sorted().toList()) {
                        text += Files.readString(file);
                    }
                    if (text.contains("broken") || text.contains("no checksums") && words.contains("--strict-checksums")) {
                        System.out.println("[ERROR] " + text);
                        System.exit(1);
                    }
                    if (text.contains("disturbed") && !Files.exists(Path.of("target/disturbed"))) {
                        Files.createFile(Path.of("target/disturbed"));
                        text = "a class of the IDE";
                    }
                    if (!words.contains("verify")) {
                        String module = words.get(words.indexOf("-pl") + 1);
                        Path jar = Files.createDirectories(Path.of(module, "target")).resolve(Map.of(
                                "server", "readis-server.jar", "client-cli", "readis-cli.jar",
                                "tools/main", "readis-tools.jar",
                                "exercises/kit", "readis-kit.jar", "docs/site", "readis-book.jar",
                                "testing/simulation", "readis-simulation.jar", "testing/core", "unused.jar").get(module));
                        Files.copy(Path.of(System.getProperty("maven.home"), "boot/tools.jar"), jar);
                        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
                            Files.writeString(inside.getPath("built.txt"), text);
                        }
                        Files.writeString(jar.resolveSibling("example-libraries.txt"), "jedis.jar");
                    }
                }
            }
            """;

    /// Opens the REPL although the test has no terminal.
    private static final String REPL = """
            class Repl {
                public static void main(String[] settings) throws Exception {
                    System.exit(ServerWithRepl.run(java.util.List.of(settings)));
                }
            }
            """;

    record Outcome(int status, String output) {
    }

    /// Compiles the launcher once, which `readis.cmd` does at each start. The folder also serves as the stand-in's home.
    static void compileTools(Path tools) throws IOException {
        write(tools.resolve("toys/Launcher.java"), MAVEN);
        for (String program : PROGRAMS) {
            int dot = program.lastIndexOf('.');
            write(tools.resolve("toys/" + program.replace('.', '/') + ".java"),
                    PROGRAM.formatted(program.substring(0, dot), program.substring(dot + 1)));
        }
        compile(tools.resolve("classes"), Repository.filesUnder(tools.resolve("toys"), ".java").stream());
        write(tools.resolve("bin/m2.conf"), "");
        runTool("jar", List.of("--create", "--file", Files.createDirectory(tools.resolve("boot")).resolve("tools.jar"),
                "-C", tools.resolve("classes"), "."));
        compile(tools.resolve("launcher"), Stream.concat(Repository.filesUnder(SOURCES, ".java").stream(),
                Stream.of(write(tools.resolve("Repl.java"), REPL))));
    }

    private static void compile(Path classes, Stream<Path> sources) {
        runTool("javac", Stream.concat(Stream.of("-proc:none", "-cp", classes, "-d", classes), sources).toList());
    }

    private static void runTool(String name, List<?> arguments) {
        String[] words = arguments.stream().map(Object::toString).toArray(String[]::new);
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words)).as(name).isZero();
    }

    static ToyClone in(Path root, Path tools) throws IOException {
        ToyClone clone = new ToyClone(root, tools);
        clone.write("pom.xml", MODULES.stream().map("<module>%s</module>"::formatted).collect(Collectors.joining()));
        for (String module : MODULES) {
            clone.write(module + "/pom.xml", "");
        }
        clone.write("storage/src/a.txt", "one");
        clone.write(".mvn/jvm.config", Repository.read(Repository.here().root().resolve(".mvn/jvm.config")));
        clone.copyLauncherTo("packaging/windows");
        clone.copyServerOptionsTo("packaging");
        return clone;
    }

    void copyLauncherTo(String folder) throws IOException {
        for (Path file : Repository.filesUnder(SOURCES, "").stream().filter(Files::isRegularFile).toList()) {
            write(folder + "/" + file.getFileName(), Repository.read(file));
        }
    }

    void copyServerOptionsTo(String folder) throws IOException {
        write(folder + "/server.options", Repository.read(SOURCES.resolveSibling("server.options")));
    }

    Path write(String name, String text) throws IOException {
        return write(root.resolve(name), text);
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /// The arguments of each run of Maven so far.
    List<String> mavenRuns() throws IOException {
        Path log = root.resolve("maven.log");
        return Files.exists(log) ? Files.readAllLines(log) : List.of();
    }

    Outcome run(String... arguments) throws IOException, InterruptedException {
        return finish(command(arguments), "");
    }

    ProcessBuilder command(String... arguments) {
        return compiled("packaging/windows", "Launcher", arguments);
    }

    /// Runs class `main` as if the launcher's sources were in `folder`.
    ProcessBuilder compiled(String folder, String main, String... arguments) {
        return java(List.of("-Djdk.launcher.sourcefile=" + root.resolve(folder).resolve("Launcher.java"),
                "-cp", tools.resolve("launcher").toString(), main), arguments);
    }

    ProcessBuilder java(List<String> start, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1"));
        command.addAll(start);
        Stream.of(arguments).map(ToyClone::quoted).forEach(command::add);
        ProcessBuilder java = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        java.environment().keySet().removeIf(name -> name.matches("(?i)PATH|(MAVEN|READIS)_.*|.*JAVA.*OPTIONS"));
        java.environment().put("PATH", tools.resolve("bin").toString());
        return java;
    }

    /// Enough for the arguments of these tests, which have no backslash.
    private static String quoted(String argument) {
        return File.separatorChar == '/' ? argument : '"' + argument.replace("\"", "\\\"") + '"';
    }

    static Outcome finish(ProcessBuilder command, String input) throws IOException, InterruptedException {
        Process process = command.start();
        process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output.replace("\r\n", "\n"));
    }
}
