package readis.report.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import readis.report.CsvFile;
import readis.report.FileNames;
import readis.report.Student;
import readis.report.SubmittedFiles;
import readis.report.SubmittedFiles.Entry;
import readis.report.platform.Platform;

/// What a submission consists of, however it was packed or exported.
///
/// @param hash of its files' names and bytes, without their folders and a platform's receipt; if they cannot be read, the
///     names and sizes of its parts
/// @param isOnlyDocuments whether it has files, and none of them can be a program
record Contents(String hash, boolean isOnlyDocuments) {

    static Contents of(Student work) {
        return read(work, true).or(() -> read(work, false)).orElseGet(() -> new Contents(work.parts().stream()
                .map(part -> part.name() + " " + part.path().toFile().length()).toList().toString(), false));
    }

    /// Empty if a zip that it opens is damaged, or the files are too large.
    private static Optional<Contents> read(Student work, boolean opensZips) {
        try (SubmittedFiles submitted = SubmittedFiles.of(work)) {
            while (submitted.openZips(_ -> opensZips)) {
                // A zip may contain others.
            }
            List<Entry> files = submitted.files().stream().filter(Entry::isFile).toList();
            MessageDigest digest = CsvFile.newSha256();
            for (Entry file : files.stream().filter(any -> !isReceipt(any.name())).toList()) {
                digest.update((file.name().replaceFirst("(?s).*/", "") + "\0").getBytes(StandardCharsets.UTF_8));
                submitted.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            }
            return Optional.of(new Contents(HexFormat.of().formatHex(digest.digest()),
                    !files.isEmpty() && files.stream().map(Entry::name).allMatch(Contents::isDocument)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isReceipt(String name) {
        return Platform.all().anyMatch(platform -> platform.isReceipt(FileNames.encode(name)));
    }

    /// `server.py.txt` is code that an editor has misnamed.
    private static boolean isDocument(String name) {
        return FileNames.isDocument(name) && !FileNames.isSource(name.replaceFirst("(?i)\\.txt$", ""));
    }
}
