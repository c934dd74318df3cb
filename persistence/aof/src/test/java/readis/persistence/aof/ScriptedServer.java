package readis.persistence.aof;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import readis.persistence.Datasets;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.HandClock;
import readis.storage.Keyspace;

/// A server with an AOF that takes [ServerStep]s. Every restart checks that the AOF reproduces the keyspace.
final class ScriptedServer {

    private static final long PAUSE_MS = 60;

    private final LosingDisk disk = new LosingDisk();
    private final Session client = new Session(1, true);
    private final Map<String, String> settings = new TreeMap<>();
    private LogHouse server = start(0);

    ScriptedServer() {
        client.allowBlocking(false);
    }

    private LogHouse start(long elapsedMillis) {
        LogHouse started = new LogHouse(disk, LogHouse.Surroundings.SLOW);
        settings.forEach(started::set);
        started.conversation().pass(elapsedMillis);
        started.useReplaySessions();
        started.start();
        return started;
    }

    Keyspace keyspace() {
        return server.conversation().keyspace();
    }

    Map<String, String> data() {
        return Datasets.of(server.conversation());
    }

    void take(ServerStep step) {
        switch (step) {
            case ServerStep.Send(List<Request> requests) when requests.size() == 1 -> run(requests.getFirst());
            case ServerStep.Send(List<Request> requests) -> asCommand(Request.of("EXEC"), () -> requests.forEach(this::run));
            case ServerStep.Event.TIME_PASSES -> server.conversation().pass(PAUSE_MS);
            case ServerStep.Event.ACTIVE_EXPIRY -> server.expiration().tick();
            case ServerStep.Event.EVICTION -> evict(Bytes.of("a"));
            case ServerStep.Event.SNAPSHOT_ENDS -> server.endSnapshot();
            case ServerStep.Event.RESTART -> restart();
        }
        server.tick();
    }

    private void run(Request request) {
        switch (request.name().toString()) {
            case "CONFIG" -> asCommand(request, () -> set(request.word(2).toString(), request.word(3).toString()));
            case "BGREWRITEAOF" -> {
                if (!server.log().rewrite().isRunning()) {
                    asCommand(request, server::rewrite);
                }
            }
            case "BGSAVE" -> server.saveUnlessBusy();
            case "DEBUG" -> assertKeepsData("after DEBUG LOADAOF", server.log()::reload);
            default -> server.conversation().ask(client, request);
        }
    }

    private void asCommand(Request request, Runnable handler) {
        keyspace().effects().begin();
        handler.run();
        keyspace().effects().end(client.database(), request);
    }

    private void set(String name, String value) {
        settings.put(name, value);
        server.set(name, value);
    }

    private void evict(Bytes key) {
        keyspace().databases().stream().filter(database -> database.contents().value(key).isPresent())
                .forEach(database -> database.evict(key));
    }

    void restart() {
        long elapsedMillis = server.conversation().clock().millis() - HandClock.BEGINNING + PAUSE_MS;
        assertKeepsData("after a restart from the AOF", () -> server = start(elapsedMillis));
    }

    /// An AOF that was off counts once its first rewrite has finished, which may have to wait for another snapshot.
    private void assertKeepsData(String place, Runnable loading) {
        set("appendonly", "yes");
        if (server.log().state() != AppendOnlyLog.State.ON) {
            take(ServerStep.Event.SNAPSHOT_ENDS);
            take(ServerStep.Event.SNAPSHOT_ENDS);
        }
        Map<String, String> before = data();
        loading.run();
        Datasets.assertEqual(place, data(), before);
    }
}
