package readis.persistence;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Adds the reason to I/O errors. Java's most common ones have only the file name as their message.
public final class FileFailure {

    private FileFailure() {
    }

    /// The same failure, of the same kind, with the file and the system's reason in its message.
    public static FileSystemException explained(FileSystemException failure) {
        if (failure.getReason() != null) {
            return failure;
        }
        String file = failure.getFile();
        String other = failure.getOtherFile();
        FileSystemException explained = switch (failure) {
            case NoSuchFileException _ -> new NoSuchFileException(file, other, "No such file or directory");
            case AccessDeniedException _ -> new AccessDeniedException(file, other, "Permission denied");
            case FileAlreadyExistsException _ -> new FileAlreadyExistsException(file, other, "File exists");
            case NotDirectoryException _ -> new FileSystemException(file, other, "Not a directory");
            default -> failure;
        };
        if (explained != failure) {
            explained.initCause(failure);
        }
        return explained;
    }

    /// The affected file; empty if unknown.
    public static String file(IOException failure) {
        return failure instanceof FileSystemException named ? named.getFile() : "";
    }

    /// Why it failed, in a few words, without the name of the file.
    public static String reason(IOException failure) {
        String reason = failure instanceof FileSystemException named ? explained(named).getReason() : failure.getMessage();
        return reason == null ? failure.toString() : reason;
    }
}
