package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// Finds out what to advise when a server cannot listen on its port.
public final class TakenPort {

    private static final int HIGHEST_PORT = 65_535;
    private static final int REPLY_MILLIS = 2000;

    private TakenPort() {
    }

    /// The next free port on the loopback address. Empty if `port` itself is free there: another port would not help.
    public static OptionalInt alternativeTo(int port) {
        return isFree(port) ? OptionalInt.empty()
                : IntStream.rangeClosed(port + 1, HIGHEST_PORT).filter(TakenPort::isFree).findFirst();
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /// Whether Readis listens on `port`. A server that asks for a password counts too, because it reveals nothing more.
    public static boolean hasReadis(int port) {
        try (BlockingClient client = new BlockingClient(port, REPLY_MILLIS)) {
            return client.ask("INFO", "server") instanceof Reply.Bulk info
                    && info.value().toString().contains("readis_version:");
        } catch (IOException | RuntimeException failed) {
            return String.valueOf(failed.getMessage()).contains("NOAUTH");
        }
    }
}
