package readis.server.bench;

import java.util.List;

/// How a [Workload] reaches a server on this machine.
///
/// @param port the plain-text port, through which data is prepared
/// @param arguments how redis-benchmark connects
record Endpoint(int port, List<String> arguments) {

    static Endpoint plain(int port) {
        return new Endpoint(port, List.of("-p", String.valueOf(port)));
    }
}
