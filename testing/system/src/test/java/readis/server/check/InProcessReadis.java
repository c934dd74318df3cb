package readis.server.check;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import readis.server.TestServer;
import readis.server.nodes.FreePorts;

/// Readis as the checked program, without the cost of starting a JVM for each stage.
record InProcessReadis(TestServer server, int port) implements Program {

    static final Launcher LAUNCHER = (flags, _) -> start(flags);

    /// Reserves the port together with its cluster bus port. With port 0, another socket could hold the bus port.
    static InProcessReadis start(List<String> flags) {
        Stream<String> port = Stream.of("--port", String.valueOf(FreePorts.next()));
        TestServer server = TestServer.startOnSystemClock(Stream.concat(port, flags.stream()).toArray(String[]::new));
        return new InProcessReadis(server, server.port());
    }

    @Override
    public OptionalInt exitStatus() {
        return server.isAlive() ? OptionalInt.empty() : OptionalInt.of(0);
    }

    @Override
    public void close() {
        if (server.isAlive()) {
            server.close();
        }
    }
}
