package readis.server.sentinel;

import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;

import java.util.List;
import readis.server.InMemoryServer;
import readis.server.TestWorld;

/// Two sentinels that discover each other through a master.
public record SentinelPair(InMemoryServer first, InMemoryServer second) {

    /// The flags of a peer that answers PINGs: neither `s_down` nor `disconnected`.
    public static final String HEALTHY = "flags sentinel ";

    private static final int HELLO_PERIOD_MS = 2000;
    /// More than the second between two PINGs.
    private static final int DOWN_AFTER_MS = 1500;

    /// Monitors the master until both have received a hello, and a peer that does not answer would be `s_down`.
    public void meetThrough(TestWorld world, String masterIp, int masterPort) {
        for (InMemoryServer sentinel : List.of(first, second)) {
            assertOk(sentinel, "SENTINEL MONITOR m %s %s 2".formatted(masterIp, masterPort));
            assertOk(sentinel, "SENTINEL SET m down-after-milliseconds " + DOWN_AFTER_MS);
        }
        world.run(2 * HELLO_PERIOD_MS + DOWN_AFTER_MS);
    }

    public String firstsViewOfSecond() {
        return ask(first, "SENTINEL SENTINELS m");
    }
}
