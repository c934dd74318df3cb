package readis.server.check;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.report.FileNames;

/// The steps that prepare and inspect the folder that the program gets with `--dir`.
final class FileSteps {

    private static final Pattern SELECT = Pattern.compile(Resp.encode(List.of("SELECT", "0")),
            Pattern.LITERAL | Pattern.CASE_INSENSITIVE);

    private final StageRun run;
    private final Path folder;

    FileSteps(StageRun run, Path temporary) throws IOException {
        this.run = run;
        folder = Files.createDirectory(temporary.resolve("data")).toRealPath();
        run.values().bind("folder", Bytes.of(folder.toString()).toLatin1());
    }

    Path folder() {
        return folder;
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- write the snapshot (\\S+) --", this::writeSnapshot),
                new Step.Rule("-- write the commands to (\\S+) --", step -> write(step, commands(step))),
                new Step.Rule("-- write the lines to (\\S+) --", step -> write(step, lines(step))),
                new Step.Rule("-- cut the last (\\S+) bytes off (\\S+) --", this::truncate),
                new Step.Rule("-- the folder (\\S+) exists --", step -> await("folder", step.text(1), Files::isDirectory)),
                new Step.Rule("-- the file (\\S+) exists --", step -> read(step.text(1))),
                new Step.Rule("-- the files in (\\S+) shrink to less than (\\d+) KB --", this::awaitShrinking),
                new Step.Rule("-- the files in (\\S+) hold at least (\\d+) KB --", this::expectSize),
                new Step.Rule("-- (\\S+) has the line --", this::expectLine),
                new Step.Rule("-- (\\S+) holds the commands --", this::expectCommands));
    }

    private void writeSnapshot(Step.Arguments step) throws IOException {
        String snapshot = Snapshot.of(step.body().stream().map(run.values()::words).toList());
        write(step, snapshot);
        run.transcript().add("(its bytes: " + Resp.escape(snapshot) + ")");
    }

    private void write(Step.Arguments step, String bytes) throws IOException {
        step.body().forEach(line -> run.transcript().add(run.values().show(line)));
        Path file = path(step.text(1));
        Files.createDirectories(file.getParent());
        Files.writeString(file, bytes, StandardCharsets.ISO_8859_1);
    }

    private void truncate(Step.Arguments step) throws IOException {
        byte[] bytes = Files.readAllBytes(path(step.text(2)));
        int cut = Integer.parseInt(run.values().expand(step.text(1)));
        Files.write(path(step.text(2)), Arrays.copyOf(bytes, bytes.length - cut));
    }

    private void awaitShrinking(Step.Arguments step) {
        await("folder", step.text(1), Files::isDirectory);
        Deadline deadline = run.deadline();
        for (long bytes = size(path(step.text(1))); bytes >= step.number(2) * 1024L; bytes = size(path(step.text(1)))) {
            if (!deadline.allowsRetry()) {
                throw new StageFailure("The files did not shrink %s: they hold %s KB.\nThe folder after --dir holds: %s"
                        .formatted(deadline.within(), bytes / 1024, listing()));
            }
        }
        run.transcript().add("(they hold " + size(path(step.text(1))) / 1024 + " KB)");
    }

    private void expectSize(Step.Arguments step) {
        long kilobytes = size(path(step.text(1))) / 1024;
        if (kilobytes < step.number(2)) {
            throw new StageFailure("The files should hold at least %s KB, but hold %s KB. Did a rewrite run too early?"
                    .formatted(step.number(2), kilobytes));
        }
        run.transcript().add("(they hold " + kilobytes + " KB)");
    }

    /// Uses `File`, for which a file that the program has just deleted has length 0.
    private static long size(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of).mapToLong(File::length).sum();
    }

    private void expectLine(Step.Arguments step) {
        String content = read(step.text(1));
        if (content.lines().noneMatch(lines(step).strip()::equals)) {
            throw new StageFailure("The file lacks a line.\n" + ByteDiff.draw(lines(step), content));
        }
    }

    private void expectCommands(Step.Arguments step) {
        String content = SELECT.matcher(read(step.text(1))).replaceAll("");
        if (!content.equalsIgnoreCase(commands(step))) {
            throw new StageFailure("The file's content, apart from any SELECT 0, is wrong.\n"
                    + ByteDiff.draw(commands(step), content));
        }
    }

    private String read(String name) {
        await("file", name, Files::isRegularFile);
        try (InputStream input = Files.newInputStream(path(name))) {
            return new String(input.readNBytes(Link.MAX_MESSAGE), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new StageFailure("The file cannot be read: " + unreadable);
        }
    }

    private void await(String kind, String name, Predicate<Path> exists) {
        Deadline deadline = run.deadline();
        while (!exists.test(path(name))) {
            if (!deadline.allowsRetry()) {
                throw new StageFailure("There is no %s %s.\nThe folder after --dir holds: %s"
                        .formatted(kind, path(name), listing()));
            }
        }
    }

    private String listing() {
        try (Stream<Path> files = Files.walk(folder, 2)) {
            List<String> names = files.skip(1).limit(10).map(file -> FileNames.relative(folder, file)).sorted().toList();
            return names.isEmpty() ? "nothing" : Resp.escape(String.join(", ", names));
        } catch (IOException | UncheckedIOException unreadable) {
            return "nothing readable";
        }
    }

    private String commands(Step.Arguments step) {
        return step.body().stream().map(run::encode).collect(Collectors.joining());
    }

    private String lines(Step.Arguments step) {
        return run.values().expand(String.join("\n", step.body()) + "\n");
    }

    /// The checker is outside the sandbox, so a link could make it show or overwrite any file. A named pipe would block it.
    private Path path(String name) {
        Path file = folder.resolve(run.values().expand(name));
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw new StageFailure("%s is neither a regular file nor a folder.".formatted(file));
        }
        for (Path part = file; part.startsWith(folder); part = part.getParent()) {
            if (Files.isSymbolicLink(part) && !leadsInside(part)) {
                throw new StageFailure("%s is a link to no file in the folder after --dir.".formatted(part));
            }
        }
        return file;
    }

    private boolean leadsInside(Path link) {
        try {
            return link.toRealPath().startsWith(folder);
        } catch (IOException dangling) {
            return false;
        }
    }
}
