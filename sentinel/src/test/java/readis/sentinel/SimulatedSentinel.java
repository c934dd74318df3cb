package readis.sentinel;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import readis.protocol.Decoded;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestEncoder;
import readis.protocol.RequestLimits;
import readis.protocol.WireBuffer;
import readis.simulation.SimulatedConnection;
import readis.simulation.SimulatedNetwork;

/// A [SentinelProcess] on a host of a [SimulatedNetwork].
final class SimulatedSentinel {

    final SentinelProcess process;
    /// How far this host's clock is ahead.
    long clockError;
    private final String host;
    private final SimulatedNetwork network;
    private final Deployment deployment;
    private final Random random;
    private final Map<Long, SimulatedConnection> connections = new HashMap<>();

    SimulatedSentinel(String host, List<String> file, Deployment deployment, Random random) {
        this.host = host;
        this.deployment = deployment;
        this.random = random;
        network = deployment.network;
        process = new SentinelProcess(file, () -> Instant.ofEpochMilli(network.now() + clockError), random, this::perform);
    }

    void start() {
        connections.clear();
        process.start();
        network.listen(host, Client::new);
        tick();
    }

    private void tick() {
        network.schedule(host, 50 + random.nextInt(50), () -> {
            process.sentinel().tick();
            tick();
        });
    }

    private void perform(SentinelAction action) {
        switch (action) {
            case SentinelAction.Connect(long number, String ip, int _) ->
                    connections.put(number, network.connect(host, ip, new Server(number)));
            case SentinelAction.Send(long number, Request request) -> {
                WireBuffer encoded = new WireBuffer();
                RequestEncoder.encode(request, encoded);
                connections.get(number).send(encoded.waiting());
            }
            case SentinelAction.Close(long number) -> connections.remove(number).close();
            case SentinelAction.Publish(String channel, String message) -> deployment.published(host, channel, message);
            case SentinelAction.Log _ -> { }
            case SentinelAction.RunScript _, SentinelAction.KillScript _, SentinelAction.Crash() ->
                    throw new IllegalStateException("not simulated: " + action);
        }
    }

    /// An outgoing connection.
    private final class Server implements SimulatedNetwork.Peer {

        private final long number;

        Server(long number) {
            this.number = number;
        }

        @Override
        public void connected() {
            process.sentinel().handle(new SentinelEvent.Connected(number, host));
            // Flushes what was sent while connecting.
            connections.get(number).send(ByteBuffer.allocate(0));
        }

        @Override
        public void received(ByteBuffer bytes) {
            process.sentinel().handle(new SentinelEvent.Received(number, bytes));
        }

        @Override
        public void closed(String reason) {
            if (connections.remove(number) != null) {
                process.sentinel().handle(new SentinelEvent.Closed(number));
            }
        }
    }

    /// An incoming connection from a peer.
    private final class Client implements SimulatedNetwork.Peer {

        private final SimulatedConnection connection;
        private final RequestDecoder decoder = new RequestDecoder();

        Client(SimulatedConnection connection) {
            this.connection = connection;
        }

        @Override
        public void received(ByteBuffer bytes) {
            while (bytes.hasRemaining()) {
                if (decoder.decode(bytes, RequestLimits.DEFAULT) instanceof Decoded.Complete<Request>(Request request)) {
                    connection.send(SentinelProcess.encode(process.run(request)));
                    process.sentinel().beforeSleep();
                }
            }
        }

        @Override
        public void closed(String reason) {
            // The peer reconnects.
        }
    }
}
