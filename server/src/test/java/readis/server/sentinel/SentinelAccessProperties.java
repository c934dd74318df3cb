package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.assertOk;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.process.ServerMode;

/// What a sentinel needs in order to use another one.
class SentinelAccessProperties {

    @Property
    @Law("SRV-83")
    void aSentinelLogsInToItsPeersWithItsOwnPassword(@ForAll boolean isPasswordShared, @ForAll boolean hasSentinelPass) {
        TestWorld world = new TestWorld();
        world.servers.start("192.0.2.1");
        String peersPassword = isPasswordShared ? "own" : "other";
        SentinelPair sentinels =
                new SentinelPair(start(world, "192.0.2.2", "own"), start(world, "192.0.2.3", peersPassword));
        if (hasSentinelPass) {
            assertOk(sentinels.first(), "SENTINEL CONFIG SET sentinel-pass other");
        }

        sentinels.meetThrough(world, "192.0.2.1", 6379);

        String sentPassword = hasSentinelPass ? "other" : "own";
        assertThat(sentinels.firstsViewOfSecond())
                .contains(sentPassword.equals(peersPassword) ? SentinelPair.HEALTHY : "flags s_down");
    }

    /// Protected mode would refuse a sentinel's peers.
    @Example
    void onlyASentinelIsUnprotectedByDefault() {
        assertThat(TestWorld.isProtectedByDefault(ServerMode.SENTINEL)).as("a sentinel is protected").isFalse();
        assertThat(TestWorld.isProtectedByDefault(ServerMode.STANDALONE)).as("a server is protected").isTrue();
    }

    private static InMemoryServer start(TestWorld world, String ip, String password) {
        InMemoryServer sentinel = world.servers.start(ServerMode.SENTINEL, ip, "requirepass " + password);
        assertOk(sentinel, "AUTH " + password);
        return sentinel;
    }
}
