package readis.server.network;

import java.io.IOException;
import readis.protocol.command.Directive;
import readis.server.process.Log;

/// Limits `maxclients` to the available file descriptors, one per client (Redis: `adjustOpenFilesLimit`).
public final class OpenFilesLimit {

    private static final Log LOG = Log.of(OpenFilesLimit.class);
    /// For files, listening sockets and the JVM itself.
    private static final long RESERVED = 32;

    private OpenFilesLimit() {
    }

    /// Lowers `maxClients` if necessary, and rejects higher values from now on.
    ///
    /// @throws IOException when there is no descriptor for even one client
    public static void bound(Directive<Long> maxClients, long descriptors) throws IOException {
        long most = descriptors - RESERVED;
        if (most < 1) {
            throw new IOException(("Your current 'ulimit -n' of %d is not enough for the server to start. Please increase "
                    + "your open file limit to at least %d").formatted(descriptors, maxClients.value() + RESERVED));
        }
        if (maxClients.value() > most) {
            LOG.warning("You requested maxclients of {}, for which there are not enough file descriptors. maxclients has "
                    + "been reduced to {} to compensate for low ulimit.", maxClients.value(), most);
            maxClients.take(String.valueOf(most));
        }
        maxClients.onChange(wanted -> {
            if (wanted > most) {
                throw new IllegalArgumentException("The operating system is not able to handle the specified number of "
                        + "clients, try with " + most);
            }
        });
    }
}
