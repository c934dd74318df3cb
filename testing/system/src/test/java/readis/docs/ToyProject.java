package readis.docs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.build.Processes;

/// A clone with the real launcher, root pom and `testing/summary`, whose modules are those of `toy-edits.txt`. It is built
/// by the Maven that runs the tests, offline.
record ToyProject(Path root) {

    private static final Path REAL = Repository.here().root();
    private static final String TOY = Repository.read(REAL.resolve("testing/system/src/test/resources/toy-edits.txt"));
    private static final Pattern EDIT = Pattern.compile("\\[\\[(.*?)\\|(.*?)]]", Pattern.DOTALL);
    private static final Pattern ERROR = Pattern.compile("\\[ERROR] .*/([\\w-]+)/src/");
    /// Every source has this date, as a restored file may have.
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>readis</groupId><artifactId>readis</artifactId><version>%s</version></parent>
              <artifactId>%s</artifactId>
              %s
            </project>
            """;
    private static final String DEPENDENCY = """
            <dependency><groupId>readis</groupId><artifactId>$1</artifactId><version>\\${project.version}</version>
            $2</dependency>""";

    /// @param failed the modules with a compiler error
    /// @param files the content of the other modules' classes and resources
    record Result(int status, Set<String> failed, Map<String, String> files) {
    }

    static ToyProject in(Path root) throws IOException {
        ToyProject toy = new ToyProject(root);
        for (String name : List.of("readis", "packaging/programs.sh", "packaging/build.sh", "packaging/test.sh",
                ".mvn/jvm.config", ".mvn/maven.config")) {
            toy.write(name, Repository.read(REAL.resolve(name)));
        }
        for (Path file : Repository.filesUnder(REAL.resolve("testing/summary"), ".java")) {
            toy.write(REAL.relativize(file).toString(), Repository.read(file));
        }
        toy.writeSources(false);
        return toy;
    }

    void edit() throws IOException {
        writeSources(true);
    }

    void undo() throws IOException {
        writeSources(false);
    }

    private void writeSources(boolean isEdited) throws IOException {
        String pom = Repository.read(REAL.resolve("pom.xml"));
        String version = pom.replaceFirst("(?s).*?<version>(.*?)<.*", "$1");
        StringBuilder modules = new StringBuilder();
        String text = EDIT.matcher(TOY.replaceAll("(?m)^#.*\n", "")).replaceAll(isEdited ? "$2" : "$1");
        for (String section : text.strip().split("\n+(?=\\S)", -1)) {
            String[] parts = section.split(":", 2);
            if (!parts[0].contains("/")) {
                modules.append("<module>%s</module>".formatted(parts[0]));
                write(parts[0] + "/pom.xml", POM.formatted(version, parts[0], parts[1]
                        .replaceAll("needs ([\\w-]+)(.*)", "<dependencies>" + DEPENDENCY + "</dependencies>")));
            } else if (parts[1].isBlank()) {
                Files.deleteIfExists(root.resolve(parts[0]));
            } else {
                write(parts[0], parts[1]);
            }
        }
        write("pom.xml", pom.replaceFirst("(?s)<modules>.*?</modules>", "<modules>" + modules + "</modules>"));
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), LONG_AGO);
    }

    /// Runs `./readis test` without the tests themselves.
    ///
    /// @param jvmOptions for Maven's JVM
    Result build(String jvmOptions) throws IOException {
        return run(jvmOptions, "sh", "readis", "test");
    }

    Result buildWithPlainMaven() throws IOException {
        return run("", "sh", "-c", "exec mvn \"$@\"", "sh", "--batch-mode", "--quiet", "package");
    }

    private Result run(String jvmOptions, String... start) throws IOException {
        List<String> words = new ArrayList<>(List.of(start));
        // Without its tracking files, Maven does not ask which mirror has filled the local repository.
        words.addAll(List.of("-DskipTests", "--fail-at-end", "--offline",
                "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                "-Daether.enhancedLocalRepository.trackingFilename=unused"));
        ProcessBuilder command = new ProcessBuilder(words).directory(root.toFile()).redirectErrorStream(true);
        Map<String, String> environment = command.environment();
        environment.keySet().removeIf(name -> name.matches("(MAVEN|READIS)_.*"));
        environment.putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "MAVEN_OPTS", jvmOptions,
                "MAVEN_SKIP_RC", "true",
                "PATH", Path.of(System.getProperty("maven.home"), "bin") + File.pathSeparator + System.getenv("PATH")));
        Processes.Exit outcome = Processes.run(command);
        Set<String> failed = ERROR.matcher(outcome.output()).results().map(error -> error.group(1))
                .collect(Collectors.toSet());
        if (outcome.status() != 0 && failed.isEmpty()) {
            throw new AssertionError("Maven has failed without a compiler error:\n" + outcome.output());
        }
        Map<String, String> files = new TreeMap<>();
        for (Path file : output()) {
            Path name = root.relativize(file);
            if (!failed.contains(name.getName(0).toString())) {
                files.put(name.toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return new Result(outcome.status(), failed, files);
    }

    /// The classes and resources of all modules.
    private List<Path> output() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> root.relativize(file).toString().matches("[^/]+/target/(test-)?classes/.*")).toList();
        }
    }
}
