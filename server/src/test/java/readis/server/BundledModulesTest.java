package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.namespaces.Namespaces;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.seed.Seed;
import readis.server.modules.ModuleJars;
import readis.server.process.ServerMode;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleIdentity;

/// Tagging and namespaces are loaded by default.
public class BundledModulesTest {

    private final long seed = Seed.random().nextLong();
    private final InMemoryServers world = new InMemoryServers(seed);

    @TempDir
    private Path folder;

    /// Has a command that tagging has too.
    public static class Rival implements LoadableModule {
        @Override
        public ModuleIdentity identity() {
            return new ModuleIdentity("rival", 1, API_VERSION);
        }

        @Override
        public List<Command> commands() {
            return List.of(Command.named("invalidate").runs((_, _) -> Reply.simple("rival")));
        }
    }

    private InMemoryServer start(String... settings) {
        return world.start("192.0.2.1", settings);
    }

    private InMemoryServer restart(InMemoryServer server) {
        assertThat(server.call("CONFIG REWRITE")).isEqualTo(Reply.OK);
        server.kill();
        return world.start(ServerMode.STANDALONE, "192.0.2.1", server.disk(), List.of());
    }

    @Test
    void usage() {
        InMemoryServer server = start("databases 32");

        assertThat(server.call("SETTAG user:1 Jane users")).isEqualTo(Reply.OK);
        assertThat(server.call("INVALIDATE users")).isEqualTo(Reply.integer(1));
        assertThat(server.call("NSCREATE shop DB 31")).isEqualTo(Reply.integer(31));
    }

    @Test
    void aFullNamespaceAdmitsTheTtlCommandsOfHashFields() {
        InMemoryServer server = start();
        List.of("SET a 1", "NSCREATE main DB 0 MAXKEYS 1").forEach(server::call);

        for (String command : List.of("HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT")) {
            assertThat(server.call(command + " missing 9 FIELDS 1 f")).as(command).isEqualTo(Reply.array(Reply.integer(-2)));
        }
    }

    @Test
    void theyCanBeTurnedOffAndLoadedOneByOne() {
        InMemoryServer server = start("loadmodule tagging", "bundled-modules no");

        assertThat(server.call("NAMESPACES").toString()).contains("unknown command");
        assertThat(restart(server).call("MODULE LIST").toString()).contains("tagging").doesNotContain("namespaces");
    }

    @Test
    void loadingOneExplicitlyKeepsItsData() {
        InMemoryServer server = start("enable-module-command yes");
        server.call("SETTAG a 1 t");
        server.call("NSCREATE shop");

        assertThat(server.call("MODULE LOAD tagging")).isEqualTo(Reply.OK);
        assertThat(server.call("MODULE LOAD " + ModuleJars.naming(folder.resolve("n.jar"), Namespaces.class)))
                .isEqualTo(Reply.OK);

        assertThat(server.call("TAGCOUNT t")).isEqualTo(Reply.integer(1));
        assertThat(server.call("NSUSE shop")).isEqualTo(Reply.integer(1));
    }

    @Test
    void anUnloadedOneStaysAwayAndClientsKeepTheirState() {
        InMemoryServer server = start("enable-module-command yes");
        server.call("CLIENT SETNAME ada");

        assertThat(server.call("MODULE UNLOAD tagging")).isEqualTo(Reply.OK);

        assertThat(server.text("CLIENT GETNAME")).isEqualTo("ada");
        assertThat(restart(server).call("MODULE LIST").toString()).contains("namespaces").doesNotContain("tagging");
    }

    @Test
    void taggingStaysUntilTheTagsOfEveryDatabaseAreRemoved() {
        InMemoryServer server = start("enable-module-command yes");
        List.of("SELECT 3", "SETTAG k v t").forEach(server::call);

        assertThat(server.call("MODULE UNLOAD tagging").toString()).contains("TAGDEL");
        assertThat(server.call("TAGCOUNT t")).isEqualTo(Reply.integer(1));

        server.call("TAGDEL t");
        assertThat(server.call("MODULE UNLOAD tagging")).isEqualTo(Reply.OK);
        assertThat(server.text("GET k")).isEqualTo("v");
    }

    @Test
    void aRuleThatNamesACommandOfAnUnloadedOneStopsTheStart() {
        InMemoryServer server = start("enable-module-command yes");
        server.call("ACL SETUSER ann +tags");
        assertThat(server.call("MODULE UNLOAD tagging")).isEqualTo(Reply.OK);

        assertThatThrownBy(() -> restart(server)).hasMessageContaining("Error in user declaration 'ann'");
    }

    @Test
    void anUnusedOneGivesWayToAModuleWithTheSameCommand() {
        InMemoryServer server = start("loadmodule " + ModuleJars.naming(folder.resolve("r.jar"), Rival.class));

        assertThat(server.call("INVALIDATE")).isEqualTo(Reply.simple("rival"));
        assertThat(server.call("NAMESPACES")).isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void aRefusedLoadLosesNothing() {
        InMemoryServer server = start("enable-module-command yes");

        assertThat(server.call("MODULE LOAD tagging argument")).isInstanceOf(Reply.Error.class);
        assertThat(server.call("SETTAG a 1 t")).isEqualTo(Reply.OK);
        assertThat(server.call("MODULE LOAD " + ModuleJars.naming(folder.resolve("r.jar"), Rival.class)))
                .isInstanceOf(Reply.Error.class);
        assertThat(server.call("TAGCOUNT t")).isEqualTo(Reply.integer(1));
    }

    @Test
    void theGateJoinsWithTheFirstBoundUser() {
        InMemoryServer server = start("enable-xray-command yes");
        server.call("NAMESPACES");
        assertThat(server.call("XRAY GET a").toString()).contains("permissions").doesNotContain("modules");

        server.call("ACL SETUSER default namespace=shop");

        assertThat(server.call("GET a").toString()).contains("'shop', which does not exist");
    }

    @Test
    void aSentinelHasNone() {
        assertThat(world.start(ServerMode.SENTINEL, "192.0.2.1", "bundled-modules yes").call("TAGS a").toString())
                .contains("unknown command");
    }

    @Test
    void unusedTheyAddNothingToFilesOrTheReplicationStream() {
        assertThat(output("yes")).isEqualTo(output("no"));
        assertThat(restart(start()).disk().contents().get(InMemoryServer.CONFIGURATION).toLatin1()).doesNotContain("module");
    }

    /// The RDB file includes the replication offset.
    private Map<Path, Bytes> output(String setting) {
        InMemoryServers servers = new InMemoryServers(seed);
        InMemoryServer master = servers.start("192.0.2.1", "appendonly yes", "bundled-modules " + setting);
        InMemoryServer replica = servers.start("192.0.2.2", "replicaof 192.0.2.1 6379");
        servers.runUntil(() -> replica.text("INFO replication").contains("master_link_status:up"));
        List.of("SET a 1", "RENAME a b", "COPY b c DB 1", "WAIT 1 0", "SAVE").forEach(master::call);
        return master.disk().contents();
    }
}
