package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.build.NeedsLua;
import readis.laws.Law;
import readis.persistence.CrashPointDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.server.SteppedServer;
import readis.server.client.Client;
import readis.server.client.ClientBuffers;
import readis.server.client.ClientConnection;
import readis.server.network.InMemoryNetwork;

/// What a master sends to a replica that reads only when the test says so.
class BackPressureProperties {

    private static final int PIECE = 256 * 1024;
    private static final int FRAMING = 200;

    /// The master's end of a replica's connection.
    private static final class SlowReplica implements ClientConnection {

        final StringBuilder received = new StringBuilder();
        final SteppedServer master;
        final Client client;
        Runnable onInput = () -> { };
        Runnable whenDrained = () -> { };
        LongSupplier unsent = () -> 0;
        int buffered;
        boolean isClosed;
        boolean usesNagle;

        SlowReplica(SteppedServer master, String... handshake) {
            this.master = master;
            client = master.services.lifecycle().connect(this);
            Stream.of(handshake).forEach(this::send);
        }

        Reply send(String line) {
            return master.services.requests().handle(client.session(), Request.of(line.split(" ")));
        }

        /// Lets the master fill the output buffer, and then reads it; all of that `times` times.
        void read(int times) {
            for (int i = 0; i < times; i++) {
                master.runFor(300);
                assertThat(buffered).as("bytes in the output buffer").isLessThanOrEqualTo(PIECE + FRAMING);
                buffered = 0;
                whenDrained.run();
            }
        }

        @Override
        public void push(byte[] message) {
            buffered += message.length;
            received.append(new String(message, StandardCharsets.ISO_8859_1));
        }

        @Override
        public void streams(Runnable input, Runnable drained, LongSupplier waiting) {
            onInput = input;
            whenDrained = drained;
            unsent = waiting;
        }

        @Override
        public ClientBuffers buffers() {
            return new ClientBuffers(0, 0, 0, 0, 0, buffered, 0, 0);
        }

        @Override
        public String address() {
            return "[2001:db8::7]:50000";
        }

        @Override
        public void savePackets() {
            usesNagle = true;
        }

        @Override
        public void close() {
            isClosed = true;
            master.services.lifecycle().disconnect(client);
        }
    }

    private static SteppedServer master(String... settings) {
        SteppedServer master = Deployment.server(new InMemoryNetwork(() -> { }), Deployment.MASTER, new LosingDisk(),
                settings);
        master.configure("rdbcompression no", "repl-ping-replica-period 3600");
        return master;
    }

    @Property
    @Law("SRV-63")
    void aReplicaGetsOnePieceAtATimeAndMissesNothing(@ForAll boolean isDiskless) {
        SteppedServer master = master("repl-diskless-sync " + (isDiskless ? "yes" : "no"));
        String value = "0123456789".repeat(70_000);
        master.run("SET before " + value);
        SlowReplica replica = new SlowReplica(master, "REPLCONF capa eof", "PSYNC ? -1");
        master.run("SET during " + value);

        replica.read(8);
        replica.send("REPLCONF ACK 0");
        replica.read(4);

        Matcher parts = Pattern.compile("(?s)\\+FULLRESYNC \\w+ \\d+\r\n\n*\\$(?:EOF:(\\w{40})|(\\d+))\r\n(REDIS.*?)\\1?"
                + "\\*2\r\n\\$6\r\nSELECT\r\n\\$1\r\n0\r\n\\*3\r\n\\$3\r\nSET\r\n\\$6\r\nduring\r\n\\$700000\r\n(\\d+)\r\n")
                .matcher(replica.received);
        assertThat(parts.matches()).as("a snapshot, and then the stream").isTrue();
        assertThat(parts.group(2)).isEqualTo(isDiskless ? null : String.valueOf(parts.group(3).length()));
        assertThat(load(parts.group(3)).data().equals(Map.of("0:before", value)) && parts.group(4).equals(value)).isTrue();
        assertThat(replica.unsent.getAsLong()).isZero();
    }

    private static SteppedServer load(String snapshot) {
        LosingDisk machine = new LosingDisk();
        machine.put(SteppedServer.RDB, snapshot.getBytes(StandardCharsets.ISO_8859_1));
        return SteppedServer.on(machine);
    }

    @Property
    @NeedsLua
    void aFilteredSnapshotHasNoKeys(@ForAll boolean wantsFunctions) {
        SteppedServer master = master();
        master.run("SET secret 1");
        master.loadFunction("library");
        SlowReplica replica = new SlowReplica(master, "REPLCONF capa eof");
        master.services.requests().handle(replica.client.session(),
                Request.of("REPLCONF", "rdb-only", "1", "rdb-filter-only", wantsFunctions ? "functions" : ""));
        replica.send("SYNC");
        replica.read(2);
        assertThat(replica.received).contains("REDIS0011").doesNotContain("secret");
        assertThat(replica.received.toString().contains("library")).isEqualTo(wantsFunctions);
    }

    @Example
    @Law("SRV-63")
    void aReplicaGetsItsWholeFileOrIsDisconnected() {
        CrashPointDisk.forEveryFault(fault -> {
            SteppedServer master = master("repl-diskless-sync no");
            master.disk.inject(fault);
            SlowReplica replica = new SlowReplica(master, "PSYNC ? -1");
            replica.read(4);
            // The saved file is first read for its fingerprint, which the sync does not need.
            boolean isSent = master.disk.failedCalls().isEmpty() || master.disk.failedCalls().size() == 1
                    && fault.first() == master.disk.calls().indexOf("read dump.rdb");
            assertThat(replica.isClosed).isEqualTo(!isSent);
            assertThat(replica.received.toString().contains("REDIS0011")).isEqualTo(!replica.isClosed);
            return master.disk;
        });
    }

    @Property
    void aDisklessSnapshotEndsWithItsReplica(@ForAll boolean replicaLeaves) {
        SteppedServer master = master();
        master.run("SETRANGE k 900000 x");
        SlowReplica replica = new SlowReplica(master, "REPLCONF capa eof", "PSYNC ? -1");
        replica.read(1);
        if (replicaLeaves) {
            replica.close();
        } else {
            master.files.replicationFiles().snapshots().cancel();
        }
        assertThat(replica.isClosed).isTrue();
        assertThat(master.files.replicationFiles().canSnapshot()).isTrue();
    }

    @Example
    void aSyncWaitsForARunningSave() {
        SteppedServer master = master();
        master.isDiskSlow = true;
        master.run("SET k 1", "BGSAVE", "INCR k");
        SlowReplica replica = new SlowReplica(master, "PSYNC ? -1");
        replica.read(4);
        assertThat(replica.received).doesNotContain("FULLRESYNC");
        master.isDiskSlow = false;
        replica.read(10);
        assertThat(load(replica.received.substring(replica.received.indexOf("REDIS"))).data()).containsEntry("0:k", "2");
    }

    @Example
    void aSnapshotThatTheFormatCannotHoldIsRefused() {
        SteppedServer master = master("rdb-save-version 10");
        master.run("HSETEX h EX 100 FIELDS 1 f v");
        SlowReplica replica = new SlowReplica(master, "REPLCONF capa readis", "PSYNC ? -1");
        replica.read(4);
        assertThat(replica.received).startsWith("-ERR BGSAVE failed");
        assertThat(replica.isClosed).isTrue();
    }

    /// A second replica that is still reading the file keeps it alive.
    @Property
    void settingsDecideAboutNagleAndTheFile(@ForAll boolean isSet) {
        String value = isSet ? " yes" : " no";
        SteppedServer master = master("rdb-del-sync-files" + value, "repl-disable-tcp-nodelay" + value);
        SlowReplica first = new SlowReplica(master, "PSYNC ? -1");
        SlowReplica second = new SlowReplica(master, "PSYNC ? -1");
        SlowReplica third = new SlowReplica(master, "PSYNC ? -1");
        first.read(4);
        assertThat(master.machine.exists(SteppedServer.RDB)).isTrue();
        third.close();
        second.read(4);
        assertThat(master.machine.exists(SteppedServer.RDB)).isEqualTo(!isSet);
        assertThat(first.usesNagle).isEqualTo(isSet);
        assertThat(master.info("slave0")).startsWith("ip=2001:db8::7,");
    }

    @Example
    void anyInputKeepsAReplicaAlive() {
        SteppedServer master = master("repl-timeout 3");
        SlowReplica talking = new SlowReplica(master, "PSYNC ? -1");
        SlowReplica silent = new SlowReplica(master, "PSYNC ? -1");
        for (int i = 0; i < 12; i++) {
            talking.onInput.run();
            talking.read(1);
            silent.read(1);
        }
        assertThat(List.of(talking.isClosed, silent.isClosed)).containsExactly(false, true);
    }

    @Example
    void aClientWithUnreadRepliesCannotSync() {
        SlowReplica replica = new SlowReplica(master());
        replica.buffered = 1;
        assertThat(ReplyText.of(replica.send("SYNC"))).contains("invalid with pending output");
    }
}
