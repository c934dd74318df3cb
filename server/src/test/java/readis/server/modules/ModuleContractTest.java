package readis.server.modules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.server.InMemoryServer;
import readis.server.SteppedServer;
import readis.server.TestWorld;
import readis.server.client.TestClient;
import readis.storage.Database;
import readis.storage.modules.ModuleContext;

/// Each callback of a module, and each method of its context.
class ModuleContractTest {

    private final SteppedServer server =
            SteppedServer.on(new LosingDisk(), "enable-module-command yes", "enable-debug-command yes");
    private final TestClient client = server.connect();

    private Path jar;
    private ProbeModule probe;

    @BeforeEach
    void load(@TempDir Path folder) {
        jar = ModuleJars.naming(folder.resolve("probe.jar"), ProbeModule.class);
        assertThat(client.send(Request.of("MODULE", "LOAD", jar.toString(), "one", "two"))).isEqualTo(Reply.OK);
        probe = ProbeModule.LATEST.get();
    }

    @Test
    void theCallbacksRunUntilTheModuleIsUnloaded() {
        causeCallbacks();
        assertThat(probe.calls).contains("event k", "resetFigures", "forget", "clear", "tick", "beforeSleep");

        probe.calls.clear();
        client.send("MODULE UNLOAD probe");
        causeCallbacks();
        assertThat(probe.calls).containsExactly("unload");
    }

    private void causeCallbacks() {
        server.run("SET k v", "CONFIG RESETSTAT", "DEBUG RELOAD");
        server.runFor(100);
    }

    @Test
    void listAndInfoDescribeTheModule() {
        assertThat(client.ask("MODULE LIST")).contains("{name=probe ver=7 path=" + jar + " args=[one two]}");
        assertThat(client.ask("INFO modules")).contains("module:name=probe,ver=7,api=2,filters=0,",
                "# probe\r\nprobe_bytes:0\r\n", "# probe_details\r\nprobe_version:7\r\n");
    }

    @Test
    void itsMemoryCountsForTheServerAndForItsDatabase() {
        long before = Long.parseLong(server.info("used_memory"));
        Database database = server.keyspace.databases().get(1);

        probe.bytes = 1000;

        assertThat(server.info("used_memory")).isEqualTo(String.valueOf(before + 1000));
        assertThat(probe.context.memoryUsage(database)).isEqualTo(database.weight() + 1000);
    }

    @Test
    void aClientThatItHasBlockedPreventsTheUnloadUntilItIsAnswered() {
        TestClient waiter = server.connect();
        server.connect().send("BLPOP other 0");
        waiter.send("PROBE.WAIT");
        assertThat(client.ask("MODULE UNLOAD probe")).contains("the module has blocked clients");

        probe.context.unblock(waiter.session(), Reply.simple("done"));
        waiter.send("PROBE.WAIT");
        server.advance(1001);

        assertThat(waiter.takeReceived()).containsExactly(Reply.simple("done"), Reply.simple("too late"));
        assertThat(client.ask("MODULE UNLOAD probe")).isEqualTo("OK");
    }

    @Test
    void itLearnsWhetherItMayWrite() {
        Request write = Request.of("SET", "k", "v");
        assertThat(List.of(probe.context.isPaused(), probe.context.isReplaying())).containsExactly(false, false);
        assertThat(probe.context.refusal(write)).isEmpty();

        client.send("CLIENT PAUSE 10 WRITE");
        assertThat(List.of(probe.context.isPaused(), probe.context.isReplaying())).containsExactly(true, false);

        client.send("REPLICAOF 192.0.2.1 6379");
        assertThat(probe.context.isReplaying()).isTrue();
        assertThat(probe.context.refusal(write).map(ReplyText::of)).get().asString().startsWith("READONLY");
    }

    @Test
    void itReachesClientsAndUsers() {
        client.send("ACL SETUSER ann");

        probe.context.send(List.of(client.session()), Reply.bulk("news"));

        assertThat(client.takeReceived()).containsExactly(Reply.bulk("news"));
        assertThat(probe.context.users()).map(user -> user.name().toString()).containsExactlyInAnyOrder("default", "ann");
    }

    @Test
    void aCrashWhileUnloadingDoesNotKeepItOrItsAttachments() {
        client.session().attached(ProbeModule.ATTACHMENT).add("state");
        probe.onUnload = () -> {
            throw new UnsupportedOperationException("a bug in the module");
        };

        assertThat(client.ask("MODULE UNLOAD probe")).isEqualTo("OK");
        assertThat(client.session().attached(ProbeModule.ATTACHMENT)).isEmpty();
        assertThat(client.ask("MODULE UNLOAD probe")).isEqualTo("ERR Error unloading module: no such module with that name");
    }

    @Test
    void loadexNeedsNoArgumentsAfterItsSettings() {
        Request load = Request.of("MODULE", "LOADEX", jar.toString(), "CONFIG", "PROBE.COLOUR", "red");
        assertThat(client.send(load)).as("a second module of that name").isInstanceOf(Reply.Error.class);
        client.send("MODULE UNLOAD probe");

        assertThat(client.send(load)).isEqualTo(Reply.OK);
        assertThat(client.ask("CONFIG GET probe.colour")).isEqualTo("{probe.colour=red}");
    }

    @Test
    void aSnapshotRunsNoCommandOfTheServerItself() {
        probe.saved = List.of(Request.of("SET", "smuggled", "v"));

        server.run("DEBUG RELOAD");

        assertThat(server.data()).isEmpty();
    }

    @Test
    void aMessageReachesOnlyTheSameModuleOnAnotherNode() {
        Path notes = ModuleJars.naming(jar.resolveSibling("notes.jar"), NotesModule.class);
        TestWorld world = new TestWorld();
        world.arguments.addAll(List.of("--loadmodule", jar.toString(), "--loadmodule", notes.toString()));
        InMemoryServer first = world.node("192.0.2.1", new LosingDisk());
        ModuleContext sender = ProbeModule.LATEST.get().context;
        InMemoryServer second = world.node("192.0.2.2", new LosingDisk());
        first.call("CLUSTER MEET 192.0.2.2 6379");
        world.run(500);

        sender.sendToNodes(Bytes.of("all"));
        sender.sendToNode(sender.cluster().orElseThrow().otherMasters().getFirst().id(), Bytes.of("one"));
        world.run(200);

        assertThat(ProbeModule.LATEST.get().calls).filteredOn(call -> call.startsWith("received"))
                .containsExactly("received all", "received one");
        assertThat(second.text("MOTTO")).isEmpty();
    }
}
