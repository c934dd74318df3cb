package readis.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import readis.persistence.FileFailure;

/// Writes a grader's files so that an error gives both the file and the cause. Java gives only the file if a permission is
/// missing, and only the cause if the disk is full.
public final class OutputFiles {

    private OutputFiles() {
    }

    public static void write(Path file, CharSequence text, OpenOption... options) throws IOException {
        write(file, text.toString().getBytes(UTF_8), options);
    }

    public static void write(Path file, byte[] bytes, OpenOption... options) throws IOException {
        try (OutputStream output = open(file, options)) {
            output.write(bytes);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /// As [Files#newOutputStream], but a failed write names the file. That exception is unchecked, because the graders take
    /// an IOException for a damaged submission, and a full disk must not cost a student marks.
    public static OutputStream open(Path file, OpenOption... options) throws IOException {
        return new FilterOutputStream(Files.newOutputStream(file, options)) {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException failure) {
                    throw new UncheckedIOException(new FileSystemException(file.toString(), null, failure.getMessage()));
                }
            }
        };
    }

    /// An empty file for the copy of a zip, which the caller deletes. A failure is unchecked, as in [#open].
    public static Path temporaryZip() {
        try {
            return Files.createTempFile("readis-submission", ".zip");
        } catch (IOException failure) {
            throw new UncheckedIOException(new NotGraded(NotGraded.Cause.MACHINE, message(failure)));
        }
    }

    /// The failure's message, with the cause where Java leaves it out, as in `cards/ada: Permission denied`.
    public static String message(Throwable failure) {
        return switch (failure) {
            case UncheckedIOException unchecked -> message(unchecked.getCause());
            case FileSystemException named -> FileFailure.explained(named).getMessage();
            default -> failure.getMessage();
        };
    }
}
