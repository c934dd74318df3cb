package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A started server, which may not be listening yet.
interface Program extends Closeable {

    interface Launcher {
        /// Starts a server on a free port, with these redis-server flags. It may close `output` when it has ended.
        Program start(List<String> flags, OutputStream output) throws IOException;
    }

    int port();

    /// The command that started it, quoted for a shell; empty if it is not a process.
    default Optional<String> commandLine() {
        return Optional.empty();
    }

    /// Empty while it runs.
    OptionalInt exitStatus();

    /// Its process and the descendants; none if it is not a process.
    default List<ProcessHandle> processes() {
        return List.of();
    }

    /// Returns an action that kills it with the least delay, if there is a quicker way than [#close], which must follow.
    default Runnable prepareKill() {
        return () -> { };
    }

    /// Kills it, without letting it save anything. May be called twice.
    @Override
    void close() throws IOException;
}
