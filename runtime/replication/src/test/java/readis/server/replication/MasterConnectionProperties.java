package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.replication.MasterAddress;
import readis.replication.ReplicationEvent;
import readis.server.config.ServerSettings;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.InMemoryNetwork;
import readis.server.network.PeerNetwork;
import readis.server.network.TransportSocket;
import readis.server.statistics.Statistics;

/// The master's stream on a replica that runs slow scripts, and stops and resumes reading.
class MasterConnectionProperties {

    enum Step { MASTER_SENDS, SCRIPT_BEGINS, SCRIPT_ENDS, HOLD, RELEASE }

    private final StringBuilder sent = new StringBuilder();
    private final StringBuilder delivered = new StringBuilder();
    private Statistics statistics;
    private EventLoop loop;
    private MasterConnection connection;
    private TransportSocket master;
    private boolean isBusy;
    private boolean isHeld;

    @BeforeTry
    void connect() throws IOException {
        sent.setLength(0);
        delivered.setLength(0);
        isBusy = false;
        isHeld = false;
        statistics = new Statistics(() -> 0);
        InMemoryNetwork network = new InMemoryNetwork(() -> { });
        InMemoryNetwork.Host masterHost = network.host("192.0.2.1");
        masterHost.listen(new InetSocketAddress(masterHost.resolve("192.0.2.1"), 6379), 1).accept(socket -> master = socket);
        loop = new EventLoop(network.host("192.0.2.2"));
        connection = new MasterConnection(new MasterAddress("192.0.2.1", 6379), "",
                new PeerNetwork(loop, ServerSettings.defaults(), mock(Encryption.class)), statistics, () -> isBusy,
                this::on);
        masterHost.poll(0).forEach(Runnable::run);
        loop.serveNested();
    }

    private void on(ReplicationEvent event) {
        if (event instanceof ReplicationEvent.MasterSent(ByteBuffer bytes)) {
            delivered.append(StandardCharsets.US_ASCII.decode(bytes));
        }
    }

    @Property(tries = 100)
    void everyByteIsDeliveredOnceAndInOrderButNeverDuringAScript(@ForAll @Size(max = 20) List<Step> steps)
            throws IOException {
        for (Step step : steps) {
            String before = delivered.toString();

            take(step);

            if (isBusy || (isHeld && step != Step.SCRIPT_ENDS)) {
                assertThat(delivered).as("the stream after %s", step).hasToString(before);
            } else if (!isHeld) {
                assertThat(delivered).as("the stream after %s", step).hasToString(sent.toString());
                assertThat(statistics.replicationBytesRead).as("the bytes counted as read").isEqualTo(sent.length());
            }
        }
    }

    private void take(Step step) throws IOException {
        switch (step) {
            case MASTER_SENDS -> {
                String text = sent.length() + ",";
                sent.append(text);
                master.write(StandardCharsets.US_ASCII.encode(text));
            }
            case SCRIPT_BEGINS -> isBusy = true;
            case SCRIPT_ENDS -> {
                isBusy = false;
                connection.deliverDeferred();
            }
            case HOLD, RELEASE -> {
                isHeld = step == Step.HOLD;
                connection.hold(isHeld);
            }
        }
        loop.serveNested();
    }
}
