package readis.replication;

import static readis.replication.ScriptedServer.resp;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import readis.simulation.SimulatedConnection;
import readis.simulation.SimulatedNetwork;

/// Requests a snapshot as `redis-cli --rdb` does, and discards it.
final class BackupClient implements SimulatedNetwork.Peer {

    private final SimulatedConnection connection;
    private final String options;

    private BackupClient(SimulatedNetwork network, String server, String options) {
        this.options = options;
        connection = network.connect("backup", server, this);
    }

    /// @param options of REPLCONF
    static void start(SimulatedNetwork network, String server, String options) {
        new BackupClient(network, server, options);
    }

    @Override
    public void connected() {
        connection.send(StandardCharsets.US_ASCII.encode(resp("REPLCONF capa eof " + options) + resp("SYNC")));
    }

    @Override
    public void received(ByteBuffer bytes) {
    }

    @Override
    public void closed(String reason) {
    }
}
