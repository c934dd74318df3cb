package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.simulation.SimulatedNetwork.Peer;

/// A crashed process gets no more events. Otherwise it could reconnect, and run beside the process that has replaced it.
class CrashedHostProperties {

    private static final long SECOND = 1000;

    @Property(tries = 100)
    void onlyTheSurvivorIsNotified(@ForAll long seed, @ForAll boolean clientCrashes, @ForAll boolean isCutBefore,
            @ForAll boolean isCutAfter, @ForAll boolean survivorCloses) {
        SimulatedNetwork network = new SimulatedNetwork(new Random(seed));
        Endpoint client = new Endpoint();
        Endpoint server = new Endpoint();
        network.listen("server", server::accept);
        client.accept(network.connect("client", "server", client));
        network.pass(SECOND);
        Endpoint crashed = clientCrashes ? client : server;
        Endpoint survivor = clientCrashes ? server : client;

        if (isCutBefore) {
            network.cut("client");
        }
        crashed.connection.send(ByteBuffer.allocate(10));
        network.crash(clientCrashes ? "client" : "server");
        survivor.connection.send(ByteBuffer.allocate(10));
        if (isCutAfter) {
            network.cutAfter(5);
        }
        if (survivorCloses) {
            survivor.connection.close();
        }
        network.pass(SECOND);

        assertThat(crashed.events).as("the events of the crashed process").isEmpty();
        assertThat(survivor.events).as("the events of the survivor")
                .isEqualTo(survivorCloses ? List.of() : List.of("closed"));
    }

    private static final class Endpoint implements Peer {

        private final List<String> events = new ArrayList<>();
        private SimulatedConnection connection;

        Peer accept(SimulatedConnection accepted) {
            connection = accepted;
            return this;
        }

        @Override
        public void received(ByteBuffer bytes) {
            events.add("received");
        }

        @Override
        public void drained() {
            events.add("drained");
        }

        @Override
        public void closed(String reason) {
            events.add("closed");
        }
    }
}
