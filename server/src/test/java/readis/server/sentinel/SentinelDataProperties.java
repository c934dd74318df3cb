package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.process.ServerMode;

/// A sentinel is a server without a data set.
class SentinelDataProperties {

    private static final String IP = "192.0.2.10";

    @Example
    @Law("SRV-81")
    void aSentinelHasNoCommandOnKeys() {
        CommandTable table = new TestWorld().servers.start(ServerMode.SENTINEL, IP).inspector().table();
        assertThat(table.commands()).map(Command::name)
                .as("if a sentinel is meant to have a new command, add it to this list in SentinelDataProperties.java")
                .containsExactlyInAnyOrder("acl", "auth", "client", "command", "hello", "info", "ping", "psubscribe",
                        "publish", "punsubscribe", "role", "sentinel", "shutdown", "subscribe", "unsubscribe");
        assertThat(table.all()).map(Command::fullName).contains("client|no-evict").doesNotContain("client|no-touch");
    }

    @Property
    @Law("SRV-81")
    void aSentinelWritesNoDataFile(@ForAll boolean hasSavePoint, @ForAll boolean hasAof) {
        TestWorld world = new TestWorld();
        InMemoryServer sentinel = world.servers.start(ServerMode.SENTINEL, IP, hasSavePoint ? "save 1 0" : "save ''",
                "appendonly " + (hasAof ? "yes" : "no"));

        world.run(2500); // the save point is due after a second, even without a change
        sentinel.send("SHUTDOWN");
        world.servers.runUntil(sentinel::isDown);

        assertThat(sentinel.disk().contents()).containsOnlyKeys(InMemoryServer.CONFIGURATION);
    }
}
