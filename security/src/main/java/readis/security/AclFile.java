package readis.security;

import java.io.IOException;
import readis.protocol.Bytes;

/// Access to the file that `aclfile` names. The server implements it.
public interface AclFile {

    /// Returns the whole file.
    ///
    /// @throws IOException with the system's reason, such as `No such file or directory`
    Bytes read(String name) throws IOException;

    /// Creates or replaces the file, and returns once the new content is durable.
    void write(String name, Bytes content) throws IOException;
}
