package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.simulation.SimulatedNetwork;

/// Partial and full resyncs after a broken link.
class ResyncProperties {

    private static final int BACKLOG = 300;

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-3")
    void onlyWhatIsMissingIsSentExactlyWhenItIsKnown(@ForAll @IntRange(min = 1, max = 400) int missed) {
        SimulatedNetwork network = new SimulatedNetwork(new Random(missed));
        String[] settings = {"repl-backlog-size", String.valueOf(BACKLOG), "repl-ping-replica-period", "1000000",
            "repl-diskless-sync-delay", "0"};
        SimulatedServer master = new SimulatedServer("a", network, new Random(1), settings);
        SimulatedServer replica = new SimulatedServer("b", network, new Random(2), settings);
        replica.follow("a");
        network.pass(10_000);
        master.write(0, "first");
        network.pass(1000);
        network.isolate("b");
        network.cut("b");
        network.pass(1);
        long before = master.node().history().offset();
        master.write(0, "x".repeat(missed));
        int gap = (int) (master.node().history().offset() - before);
        network.heal();
        network.pass(10_000);
        assertThat(replica.writes()).isEqualTo(master.writes());
        assertThat(master.node().masterRole().requests().partial())
                .as("partial resyncs of a replica that missed %s bytes, with a backlog of %s", gap, BACKLOG)
                .isEqualTo(gap <= BACKLOG ? 1 : 0);
    }

    /// Breaks the first connection at every byte of the handshake, the snapshot and the stream.
    @Property(tries = 2, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-5")
    void aCutAtAnyByteDoesNoHarm(@ForAll boolean isDiskless) {
        for (int cut = 1; cut < 900; cut++) {
            SimulatedNetwork network = new SimulatedNetwork(new Random(cut));
            String[] settings = {"repl-diskless-sync", isDiskless ? "yes" : "no", "repl-diskless-sync-delay", "0"};
            SimulatedServer master = new SimulatedServer("a", network, new Random(1), settings);
            SimulatedServer replica = new SimulatedServer("b", network, new Random(2), settings);
            master.write(1, "one", "two");
            network.cutAfter(cut);
            replica.follow("a");
            for (int i = 0; i < 5; i++) {
                network.pass(900);
                master.write(i % 2, "three" + i, "four" + i);
            }
            network.pass(20_000);
            assertThat(replica.writes()).as("cut after %d bytes", cut).isEqualTo(List.copyOf(master.writes()));
        }
    }
}
