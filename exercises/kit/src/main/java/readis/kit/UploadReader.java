package readis.kit;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import readis.persistence.FileTrees;
import readis.report.OutputFiles;
import readis.report.Student;
import readis.report.Student.Part;
import readis.report.SubmittedFiles;
import readis.report.SubmittedFiles.Entry;

/// Reads the Java files and zips of an [Upload], each once and within the limits on their size. A file that cannot be read
/// may be unrelated to the work, so it is only recorded in [#failures].
final class UploadReader implements Closeable {

    private static final int MAX_TOTAL_BYTES = 128 << 20;
    private static final int MAX_FILES = 100_000;
    private static final int MAX_ZIP_DEPTH = 3;
    /// Each holds a file descriptor until the reader is closed.
    private static final int MAX_ZIPS = 500;

    private final SubmittedFiles submitted;
    private final List<SubmittedFiles> zips = new ArrayList<>();
    private final Map<String, Listed> files = new TreeMap<>();
    private final Map<String, String> failures = new TreeMap<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, StudentFile> parsed = new HashMap<>();
    private int totalBytes;

    /// @param depth the number of zips around the file
    private record Listed(Entry entry, int depth) {
    }

    /// @throws IOException with a message for the student
    UploadReader(Student student) throws IOException {
        submitted = SubmittedFiles.of(student);
        add(submitted.files(), 0);
    }

    private void add(List<Entry> entries, int depth) {
        entries.stream().filter(entry -> !entry.name().endsWith("/"))
                .forEach(entry -> files.put(entry.name(), new Listed(entry, depth)));
    }

    /// The files and symbolic links, sorted. An opened zip appears as a folder.
    List<String> names() {
        return List.copyOf(files.keySet());
    }

    boolean isLink(String name) {
        return files.get(name).entry().link().isPresent();
    }

    boolean wasRead(String name) {
        return texts.containsKey(name);
    }

    /// A message for the student, by the file's name.
    Map<String, String> failures() {
        return Collections.unmodifiableMap(failures);
    }

    /// Returns whether any of these zips was still to be tried.
    boolean openZips(List<String> names) {
        List<Listed> closed = names.stream().filter(name -> !isLink(name) && !failures.containsKey(name)).map(files::get)
                .filter(zip -> zip.depth() < MAX_ZIP_DEPTH).toList();
        for (Listed zip : closed) {
            try {
                List<Entry> contents = unpack(zip.entry());
                files.remove(zip.entry().name());
                add(contents, zip.depth() + 1);
            } catch (IOException failure) {
                failures.put(zip.entry().name(), String.valueOf(failure.getMessage()));
            }
        }
        return !closed.isEmpty();
    }

    /// Each zip is opened as a submission of its own, so that a damaged one does not affect the others.
    private List<Entry> unpack(Entry zip) throws IOException {
        if (zips.size() == MAX_ZIPS) {
            throw new IOException("it has more than " + MAX_ZIPS + " zips");
        }
        Path copy = OutputFiles.temporaryZip();
        try {
            try (OutputStream output = OutputFiles.open(copy)) {
                submitted.copy(zip, output);
            }
            return open(new Part(copy, zip.name()));
        } finally {
            FileTrees.cleanUp(copy);
        }
    }

    private List<Entry> open(Part zip) throws IOException {
        SubmittedFiles contents = SubmittedFiles.of(new Student("", List.of(zip), List.of()));
        try {
            contents.openZips(_ -> true);
            if (files.size() + contents.files().size() > MAX_FILES) {
                throw new IOException("it has more than " + MAX_FILES + " files");
            }
        } catch (IOException | RuntimeException failure) {
            contents.close();
            throw failure;
        }
        zips.add(contents);
        return contents.files();
    }

    /// The Java files among `names` that can be read and have a wanted name or text.
    List<StudentFile> parse(List<String> names, Predicate<String> isWanted) {
        return names.stream().filter(name -> name.toLowerCase(Locale.ROOT).endsWith(".java") && !isLink(name))
                .filter(name -> text(name).filter(text -> isWanted.test(name) || isWanted.test(text)).isPresent())
                .map(name -> parsed.computeIfAbsent(name, _ -> StudentFile.parse(name, texts.get(name)))).toList();
    }

    private Optional<String> text(String name) {
        if (!wasRead(name) && !failures.containsKey(name)) {
            try {
                texts.put(name, SubmittedFiles.text(bytes(files.get(name).entry())));
            } catch (IOException failure) {
                failures.put(name, String.valueOf(failure.getMessage()));
            }
        }
        return Optional.ofNullable(texts.get(name));
    }

    private byte[] bytes(Entry entry) throws IOException {
        int limit = Math.clamp((long) MAX_TOTAL_BYTES - totalBytes, 0, Upload.MAX_SOURCE_BYTES);
        try (InputStream in = entry.content().open()) {
            byte[] bytes = in.readNBytes(limit + 1);
            totalBytes += bytes.length;
            if (bytes.length > limit) {
                throw new IOException("%s exceeds the limit of %s MB per source file or %s MB in total".formatted(
                        entry.name(), Upload.MAX_SOURCE_BYTES >> 20, MAX_TOTAL_BYTES >> 20));
            }
            return bytes;
        }
    }

    @Override
    public void close() throws IOException {
        for (SubmittedFiles zip : zips) {
            zip.close();
        }
        submitted.close();
    }
}
