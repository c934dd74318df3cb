package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NotOnWindows;
import readis.docs.ToyClone.Outcome;
import readis.protocol.command.Gate;
import readis.server.EmbeddedServer;
import readis.server.config.ConfigurationLine;

/// `readis.cmd`. Its Java part runs on every system.
@Tag("ci")
class WindowsLauncherTest {

    private static final Path ROOT = Repository.here().root();
    private static final String JDK = System.getProperty("java.home");

    @TempDir
    private static Path tools;
    private ToyClone clone;

    @BeforeAll
    static void compile() throws IOException {
        ToyClone.compileTools(tools);
    }

    @BeforeEach
    void makeClone(@TempDir Path folder) throws IOException {
        clone = ToyClone.in(folder.resolve("OneDrive - Uni/CS 440"), tools);
    }

    @Test
    @NotOnWindows("./readis needs sh")
    void itsHelpHasTheVerbsOfTheShellLauncher() throws Exception {
        String shell = ToyClone.finish(new ProcessBuilder("sh", ROOT.resolve("readis").toString(), "help"), "").output();
        List<String> usages = usages(shell);
        List<String> offered = usages(clone.run("help").output());
        assertThat(offered).isNotEmpty().isEqualTo(usages(shell.substring(0, shell.indexOf("Install:"))));
        for (String verb : usages.stream().map(line -> line.strip().split(" ", 3)[1]).distinct().toList()) {
            boolean isOffered = offered.stream().anyMatch(line -> line.startsWith("  ./readis " + verb));
            String output = clone.run(verb.replace("[", "")).output();
            assertThat(output).as(verb).doesNotContain("unknown command");
            assertThat(output.contains("needs Linux or WSL")).as(verb).isEqualTo(!isOffered);
        }
    }

    private static List<String> usages(String help) {
        return help.lines().filter(line -> line.startsWith("  ./readis ")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port 7                   | readis.server.Main [server, --port, 7]
            check -- java Mine         | readis.server.tools.ToolsMain [check, --, java, Mine]
            grade 01a                  | readis.kit.Grade [01a]
            simulate cluster           | readis.simulation.SimulateCommand [cluster]
            simulate a --exercise=16a  | readis.kit.Simulate [a, --exercise=16a]
            book out                   | readis.site.BookCommand [--project,
            """)
    void aVerbStartsItsProgram(String line, String expected) throws Exception {
        assertThat(clone.run(line.split(" ")).output()).contains(expected);
    }

    @Test
    void anExampleGetsTheServerAndTheLibraries() throws Exception {
        clone.write("Show.java", """
                class Show {
                    public static void main(String[] arguments) {
                        System.out.println(arguments[0] + System.getProperty("java.class.path"));
                    }
                }
                """);
        assertThat(clone.run("example", "Show.java", "--help").output())
                .containsSubsequence("--help", "readis-server.jar", "classes", "jedis.jar");
    }

    /// The toy has no real library, so only the build can be seen.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | void main() { IO.println("readis.protocol.Bytes, redis.clients"); }
            false | void main() { new Plain(); }
            false | package a.b; class Run { void main() { new a.c.Plain(); } }
            false | void main() { IO.println(mistyped); }
            false | void main() { IO.println( }
            true  | import redis.clients.jedis.*; void main() { }
            true  | import static readis.protocol.Bytes.EMPTY; void main() { }
            true  | void main() { IO.println(readis.protocol.Bytes.EMPTY); }
            true  | void main() { IO.println(mistyped); IO.println(new com.google.gson.Gson()); }
            true  | void main() { new Indirect(); }
            true  | package readis.protocol; class Run { void main() { IO.println(Bytes.EMPTY); } }
            true  | void main() throws Exception { Class.forName("readis.server.Main"); }
            """)
    void anExampleCausesABuildOnlyIfItNeedsMoreThanTheJdk(boolean isBuilt, String source) throws Exception {
        clone.write("mine/Plain.java", "class Plain { }");
        clone.write("mine/a/c/Plain.java", "package a.c; public class Plain { }");
        clone.write("mine/Indirect.java", "class Indirect { void run() { new Library(); } }");
        clone.write("mine/Library.java", "class Library { void run() { new redis.clients.jedis.Jedis(); } }");
        String folder = source.startsWith("package ") ? source.replaceAll("package |;.*", "").replace('.', '/') : "";
        clone.run("example", clone.write("mine/" + folder + "/Run.java", source).toString());
        assertThat(!clone.mavenRuns().isEmpty()).isEqualTo(isBuilt);
    }

    @Test
    void anExampleWithoutABuildRunsOnceWithItsArgumentsAndItsInput() throws Exception {
        clone.write("Echo.java", "void main(String[] words) { IO.println(words[0] + IO.readln()); System.exit(7); }");
        assertThat(ToyClone.finish(clone.command("example", "Echo.java", "--help"), " me\n"))
                .isEqualTo(new Outcome(7, "--help me\n"));
        assertThat(clone.mavenRuns()).isEmpty();
    }

    @Test
    void aProgramGetsItsArgumentsUnchangedAndDecidesTheStatus() throws Exception {
        ProcessBuilder command = clone.command("cli", "*", "", "a b", "say \"hi\"", "a&b^%PATH%", "@pom.xml");
        command.environment().put("READIS_JAVA_OPTS", "-Dstatus=7");
        Outcome outcome = ToyClone.finish(command, "");
        assertThat(outcome.output()).contains("readis.client.Main [*, , a b, say \"hi\", a&b^%PATH%, @pom.xml]");
        assertThat(outcome.status()).isEqualTo(7);
    }

    /// The rule is Microsoft's: before a quote, two backslashes stand for one, and a further one escapes the quote.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a\\b     | "a\\b"
            a\\      | "a\\\\"
            a"b      | "a\\"b"
            a\\\\"b  | "a\\\\\\\\\\"b"
            """)
    void anArgumentIsQuotedForWindows(String argument, String expected) throws Exception {
        try (URLClassLoader launcher = new URLClassLoader(new URL[] {tools.resolve("launcher").toUri().toURL()})) {
            Method quoted = launcher.loadClass("Jvm").getDeclaredMethod("quoted", String.class);
            quoted.setAccessible(true);
            assertThat(quoted.invoke(null, argument)).isEqualTo(expected);
        }
    }

    @Test
    @NotOnWindows("a test cannot send a signal")
    void afterASignalItWaitsForTheProgram() throws Exception {
        Process launcher = clone.command("cli").start();
        assertThat(launcher.inputReader(StandardCharsets.UTF_8).lines().anyMatch("one"::equals)).isTrue();
        launcher.toHandle().destroy();
        boolean hasLeft = launcher.waitFor(1, TimeUnit.SECONDS);
        launcher.getOutputStream().close();
        assertThat(hasLeft).isFalse();
        assertThat(launcher.waitFor()).isZero();
    }

    @Test
    void onlyABuildShowsProgressAndItNamesItsProgram() throws Exception {
        clone.write("target/build-progress", "9 of 9 modules\n");
        assertThat(clone.run("grade", "01a").output()).startsWith("readis:   0 s  building the grader: starting Maven");
        assertThat(clone.run("grade", "01a").output()).startsWith("readis.kit.Grade");
    }

    @Test
    void itBuildsAgainAfterEachChangeOfTheSources() throws Exception {
        assertThat(clone.run("cli").output()).endsWith("\none\n");
        Files.setLastModifiedTime(clone.write("storage/src/a.txt", "two"), FileTime.fromMillis(86_400_000));
        assertThat(clone.run("cli").output()).as("an older file of the same size").endsWith("\ntwo\n");
        Path added = clone.write("storage/src/b.txt", " more");
        assertThat(clone.run("cli").output()).as("a new file").endsWith("\ntwo more\n");
        Files.delete(added);
        assertThat(clone.run("cli").output()).as("a deleted file").endsWith("\ntwo\n");
        clone.write("client-cli/target/readis-cli.jar", "written by another program");
        assertThat(clone.run("cli").output()).as("a replaced jar").endsWith("\ntwo\n");
    }

    @Test
    @NotOnWindows("an ordinary user cannot make a symbolic link")
    void aBuildDeletesNothingBehindALink() throws Exception {
        Path notes = clone.write("mine/notes.txt", "");
        Files.createDirectories(clone.root().resolve("client-cli/target/lib"));
        Files.createDirectories(clone.root().resolve("target"));
        for (String link : List.of("client-cli/target/lib/link", "target/classes")) {
            Files.createSymbolicLink(clone.root().resolve(link), notes.getParent());
        }
        assertThat(clone.run("cli").output()).endsWith("\none\n");
        assertThat(notes).exists();
    }

    @Test
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs junctions")
    void aBuildDeletesNothingBehindAJunction() throws Exception {
        Path notes = clone.write("mine/notes.txt", "");
        Files.createDirectories(clone.root().resolve("client-cli/target"));
        ToyClone.finish(inCmd(clone, "mklink /j client-cli\\target\\lib mine"), "");
        assumeTrue(Files.exists(clone.root().resolve("client-cli/target/lib/notes.txt")), "mklink made no junction");
        assertThat(clone.run("cli").output()).endsWith("\none\n");
        assertThat(notes).exists();
    }

    @Test
    void aBuildThatAnIdeHasDisturbedIsNotReused() throws Exception {
        clone.write("storage/src/a.txt", "disturbed once");
        assertThat(clone.run("cli").output()).endsWith("\na class of the IDE\n");
        assertThat(clone.run("cli").output()).endsWith("\ndisturbed once\n");
    }

    @Test
    void aStudentsOwnFilesCauseNoBuild() throws Exception {
        clone.run("cli");
        for (String file : List.of("dump.rdb", "tiny/TinyRedis.java", "exercises/01a-ping/src/main/java/Ping.java")) {
            clone.write(file, "");
        }
        clone.run("cli");
        assertThat(clone.mavenRuns()).hasSize(1);
    }

    @Test
    void afterAFailedBuildNothingRuns() throws Exception {
        clone.run("cli");
        clone.write("storage/src/a.txt", "broken");
        for (int attempt = 0; attempt < 2; attempt++) {
            Outcome outcome = clone.run("cli");
            assertThat(outcome.output()).contains("[ERROR] broken", "the build failed").doesNotContain("readis.client");
            assertThat(outcome.status()).isOne();
        }
    }

    @Test
    void aMirrorWithoutChecksumsGetsASecondTry() throws Exception {
        clone.write("storage/src/a.txt", "no checksums available");
        assertThat(clone.run("cli").status()).isZero();
        assertThat(clone.mavenRuns()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test                              | verify -Dreadis.tested=.
            test ATest,BTest                  | verify -Dreadis.tested=. -Dtest=ATest,BTest
            test .\\storage\\lists            | verify -Dreadis.tested=storage/lists -pl storage/lists -am
            test storage/ ATest#b -Dseed=3    | tested=storage -pl storage/lists,storage -am -Dtest=ATest#b -Dseed=3
            test runtime/heap                 | tested=runtime/heap -pl runtime/heap,server -am
            test runtime -Pci                 | tested=runtime -pl runtime/heap,server -am -Pci
            test runtime/heap ATest           | tested=runtime/heap -pl runtime/heap -am -Dtest=ATest
            """)
    void testBecomesOneRunOfMaven(String line, String expected) throws Exception {
        assertThat(clone.run(line.split(" ")).status()).isZero();
        assertThat(clone.mavenRuns()).singleElement().asString().endsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            test stor                  | unknown module 'stor'
            test storage ATest BTest   | unknown argument 'BTest'
            example Missing.java       | not 'Missing.java'
            -aSECRET                   | unknown command '-a';
            redis://:SECRET@host       | unknown command 'redis';
            """)
    void wrongUsageIsNamed(String line, String expected) throws Exception {
        Outcome outcome = clone.run(line.split(" "));
        assertThat(outcome.output()).contains(expected);
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(clone.mavenRuns()).isEmpty();
    }

    /// The launcher runs from source here. A project with the packaging `pom` needs no plugin, and so no download.
    @Test
    void theRealMavenGetsItsOptionsUnchanged() throws Exception {
        clone.write("pom.xml", """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>toy</groupId>
                  <artifactId>toy</artifactId>
                  <version>1</version>
                  <packaging>${kind}</packaging>
                </project>
                """);
        assertThat(testWithRealMaven("-Dkind=pom").status()).isZero();
        Outcome refused = testWithRealMaven("-Dkind=a&b ^%PATH%");
        assertThat(refused.output()).contains("Unknown packaging: a&b ^%PATH%");
        assertThat(refused.status()).isOne();
    }

    private Outcome testWithRealMaven(String option) throws Exception {
        ProcessBuilder command = clone.java(List.of("packaging/windows/Launcher.java"), "test", "--offline",
                "-Dmaven.repo.local=" + clone.root().resolve("repository"), option);
        command.environment().put("PATH", Path.of(System.getProperty("maven.home"), "bin").toString());
        return ToyClone.finish(command, "");
    }

    @Test
    void leavingTheReplSavesAndStopsAServerThatNowHasAPassword() throws Exception {
        makeHandoutOfThisClassPath();
        Outcome outcome = ToyClone.finish(clone.compiled("lib/launch", "Repl", "--port", "0"),
                "SET greeting hello\nCONFIG SET requirepass secret\n");
        assertThat(outcome.output()).contains("serving on port").containsSubsequence("OK\n", "OK\n");
        assertThat(outcome.status()).isZero();
        assertThat(clone.root().resolve("dump.rdb")).content(StandardCharsets.ISO_8859_1).contains("greeting");
    }

    @Test
    void aServerThatDoesNotStartOpensNoRepl() throws Exception {
        makeHandoutOfThisClassPath();
        Outcome outcome = ToyClone.finish(clone.compiled("lib/launch", "Repl", "--port", "many"), "");
        assertThat(outcome.output()).contains("FATAL CONFIG FILE ERROR", "the server did not start");
    }

    @Test
    void aSecondStartOffersTheClientFirstAndThenASeparateServer() throws Exception {
        makeHandoutOfThisClassPath();
        List<ConfigurationLine> settings = ConfigurationLine.ofArguments(
                List.of("--port", "0", "--dir", clone.root().toString()));
        try (EmbeddedServer first = EmbeddedServer.start(InstantSource.system(), settings, (_, _, _) -> Gate.Verdict.PASS)) {
            String port = String.valueOf(first.port());
            String advice = ToyClone.finish(clone.compiled("lib/launch", "Repl", "--port", port), "").output();
            assertThat(advice).containsSubsequence("./readis cli -p " + port, "add: ");

            String options = advice.substring(advice.indexOf("add: ") + "add: ".length()).lines().findFirst().orElseThrow();
            Outcome second = ToyClone.finish(clone.compiled("lib/launch", "Repl", options.split(" ", -1)), "PING\n");
            assertThat(second.output()).contains("PONG");
        }
    }

    private void makeHandoutOfThisClassPath() throws IOException {
        clone.copyLauncherTo("lib/launch");
        clone.copyServerOptionsTo("lib/launch");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toUri().toString()).collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(clone.root().resolve("lib/launch/server.jar")), manifest).close();
    }

    @Test
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs cmd.exe")
    void theBatchFilesWorkInAFolderWithPunctuation() throws Exception {
        ToyClone odd = ToyClone.in(clone.root().resolve("R&D (it's new!)"), tools);
        odd.write("exercises/kit/grade-help.txt", "how to grade");
        assertThat(runBatchFile(odd, "readis.cmd", "jdk", JDK)).isEqualTo(new Outcome(0, JDK + "\n"));
        assertThat(runBatchFile(odd, "exercises/grade.cmd", "--help", JDK)).isEqualTo(new Outcome(0, "how to grade\n"));
    }

    @ParameterizedTest
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "needs cmd.exe")
    @ValueSource(strings = {"\"%s\"", "%s\\", "\"%s\\a (x86)\\..\""})
    void javaHomeMayHaveQuotesOrAFinalBackslash(String form) throws Exception {
        assertThat(runBatchFile(clone, "readis.cmd", "jdk", form.formatted(JDK))).isEqualTo(new Outcome(0, JDK + "\n"));
    }

    private static Outcome runBatchFile(ToyClone clone, String name, String argument, String javaHome) throws Exception {
        clone.write(name, Repository.read(ROOT.resolve(name)));
        ProcessBuilder command = inCmd(clone, ".\\" + Path.of(name) + " " + argument);
        command.environment().put("JAVA_HOME", javaHome);
        command.environment().keySet().removeIf(variable -> variable.matches("(?i)PATH|ProgramFiles|.*JAVA.*OPTIONS"));
        return ToyClone.finish(command, "");
    }

    private static ProcessBuilder inCmd(ToyClone clone, String line) {
        return new ProcessBuilder("cmd", "/d", "/c", line).directory(clone.root().toFile()).redirectErrorStream(true);
    }

    /// `cmd.exe` misreads some batch files that have only line feeds, and takes their text in the console's code page.
    @ParameterizedTest
    @CsvSource({"readis.cmd", "exercises/grade.cmd", "packaging/windows/find-jdk.cmd"})
    void aBatchFileIsAsciiWithCrlf(String name) {
        assertThat(Repository.read(ROOT.resolve(name))).matches("([ -~]*\r\n)+");
    }
}
