package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import readis.persistence.CrashPointDisk;
import readis.persistence.CrashPointDisk.Crash;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.Datasets;
import readis.persistence.LosingDisk;
import readis.persistence.QueuedBackground;
import readis.persistence.ShortWritingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.storage.Conversation;

/// One life of a server with an AOF, checked at every crash point.
///
/// The model is the list of states that the keyspace has had. After any crash the server must restart with one of them,
/// and with none older than the AOF has promised: [AppendOnlyLog#safePlace] after a power loss, and the last successful
/// flush after kill -9.
final class AofRun {

    /// How the server starts. The existing AOF is that of a server that was killed during a rewrite and a write.
    enum Start { WITH_A_NEW_AOF, FROM_AN_EXISTING_AOF, WITHOUT_AOF, ON_A_DISK_WITH_SHORT_WRITES }

    /// Many crashes leave the same files.
    private static final Map<Map<Path, Bytes>, Map<String, String>> RECOVERED = new HashMap<>();
    private static final int MOST_REMEMBERED = 5000;

    final LosingDisk machine = new LosingDisk();
    final CrashPointDisk disk = new CrashPointDisk(machine);
    final LogHouse server;

    private final QueuedBackground background = new QueuedBackground();
    private final List<Map<String, String>> history = new ArrayList<>();
    private String policy;
    private int database;
    private int flushed;
    private int durable;
    private boolean wasWrittenUnderAlways;
    private boolean hasExited;

    /// @param fault counts the calls after the start
    AofRun(String appendfsync, Start start, Fault fault) {
        policy = appendfsync;
        if (start == Start.FROM_AN_EXISTING_AOF) {
            leaveAnAof();
        }
        server = LogHouse.in(new LogHouse.Surroundings(background, true),
                start == Start.ON_A_DISK_WITH_SHORT_WRITES ? new ShortWritingDisk(disk) : disk,
                "appendfsync", appendfsync, "appendonly", start == Start.WITHOUT_AOF ? "no" : "yes");
        history.add(Datasets.of(server.conversation()));
        server.log().countBy(this::offset);
        disk.takeCrashes();
        disk.inject(fault);
    }

    private void leaveAnAof() {
        LogHouse.in(LogHouse.Surroundings.SLOW, machine, "appendfsync", "always")
                .say("SET a 10", "BGREWRITEAOF", "SET a 20", "SELECT 1", "SET a 30");
        String last = "appendonly.aof.2.incr.aof";
        machine.put(LogHouse.DIRECTORY.resolve(last), Bytes.of(LogHouse.text(machine, last) + "*2\r\n$4").toArray());
    }

    private int offset() {
        return history.size() - 1;
    }

    /// Runs one round of the event loop for each event, and checks its crash points.
    AofRun run(List<AofEvent> events) {
        for (Iterator<AofEvent> rest = events.iterator(); rest.hasNext() && !hasExited;) {
            round(rest.next());
            disk.takeCrashes().forEach(this::check);
            if (!hasExited) {
                notePromises();
            }
            disk.crashesNow().forEach(this::check);
        }
        return this;
    }

    private void round(AofEvent event) {
        try {
            happen(event);
            server.log().flush();
        } catch (CommandException | IllegalArgumentException refused) {
            assertThat(disk.failedCalls()).as("the cause of %s", refused).isNotEmpty();
        } catch (UnrecoverableException exit) {
            assertThat(server.log().syncsAlways() && !disk.failedCalls().isEmpty()).as("may exit with %s", exit).isTrue();
            hasExited = true;
        }
    }

    private void happen(AofEvent event) {
        Conversation client = server.conversation();
        switch (event) {
            case INCR -> write(() -> client.ask("INCR a"));
            case TRANSACTION -> write(() -> {
                client.keyspace().effects().begin();
                client.ask("INCR b");
                client.ask("INCR c");
                client.keyspace().effects().end(database, Request.of("EXEC"));
            });
            case SELECT -> {
                database = 1 - database;
                client.ask("SELECT " + database);
            }
            case PING -> history.add(history.getLast());
            case SECOND_PASSES -> {
                client.pass(1000);
                server.tick();
            }
            case FSYNC_ENDS -> background.runNext();
            case BGREWRITEAOF -> {
                if (!server.log().rewrite().isRunning()) {
                    server.rewrite();
                }
            }
            case SNAPSHOT_ENDS -> server.endSnapshot();
            case AOF_ON -> server.set("appendonly", "yes");
            case AOF_OFF -> turnOff();
            case BGSAVE -> server.saveUnlessBusy();
            case ALWAYS -> setPolicy("always");
            case EVERYSEC -> setPolicy("everysec");
            case LARGE_WRITE -> write(() -> client.ask("APPEND d " + "x".repeat(1_100_000)));
        }
    }

    private void setPolicy(String appendfsync) {
        policy = appendfsync;
        server.set("appendfsync", appendfsync);
    }

    /// The server rejects writes while the AOF reports a failure.
    private void write(Runnable commands) {
        if (server.log().failure().isEmpty()) {
            commands.run();
            history.add(Datasets.of(server.conversation()));
            wasWrittenUnderAlways = policy.equals("always");
        }
    }

    private void turnOff() {
        boolean wasOn = isOn();
        server.set("appendonly", "no");
        disk.takeCrashes().forEach(this::check);
        if (wasOn && disk.failedCalls().isEmpty()) {
            durable = offset();
        }
    }

    private boolean isOn() {
        return server.log().state() == AppendOnlyLog.State.ON;
    }

    private void notePromises() {
        server.log().failure().ifPresent(reason -> assertThat(reason).isEqualTo(CrashPointDisk.REASON));
        durable = (int) Math.max(durable, server.log().safePlace());
        boolean isAcknowledged = isOn() && server.log().failure().isEmpty() && !server.log().writer().isPostponed();
        flushed = isAcknowledged ? offset() : Math.max(flushed, durable);
        // Replies are sent once the flush has returned, whatever the AOF reports about itself.
        if (isOn() && wasWrittenUnderAlways) {
            durable = offset();
        }
    }

    private void check(Crash crash) {
        int oldest = crash.isPowerLoss() ? durable : flushed;
        Map<String, String> recovered = recover(crash);
        if (history.lastIndexOf(recovered) < oldest) {
            Datasets.assertEqual("after %s; failed calls: %s".formatted(crash, disk.failedCalls()), recovered,
                    history.get(oldest));
        }
    }

    private Map<String, String> recover(Crash crash) {
        if (RECOVERED.size() > MOST_REMEMBERED) {
            RECOVERED.clear();
        }
        Map<Path, Bytes> files = new HashMap<>(crash.files());
        files.keySet().removeIf(file -> file.getFileName().toString().startsWith("temp-"));
        try {
            return RECOVERED.computeIfAbsent(files, _ -> Datasets.of(LogHouse.on(crash.disk()).conversation()));
        } catch (UnrecoverableException refused) {
            throw new AssertionError("no restart after " + crash + "; failed calls: " + disk.failedCalls(), refused);
        }
    }

    /// Ends the fault, and checks that the AOF catches up by itself.
    AofRun assertRecovers() {
        disk.heal();
        List<AofEvent> wait =
                List.of(AofEvent.SECOND_PASSES, AofEvent.SNAPSHOT_ENDS, AofEvent.FSYNC_ENDS, AofEvent.FSYNC_ENDS);
        for (int seconds = 0; seconds < 2 || !background.isIdle() && !hasExited; seconds++) {
            run(wait);
        }
        if (server.log().writer().delayedSyncs() > 0) {
            // A write that stopped waiting for a slow fsync gets its own fsync a second later.
            run(wait);
        }
        run(List.of(AofEvent.PING));
        if (!hasExited && isOn()) {
            assertThat(server.log().failure()).isEmpty();
            assertThat(flushed).as("the offset that is written").isEqualTo(offset());
            assertThat(disk.openFiles()).as("open files").isOne();
        }
        return this;
    }

    /// Checks that WAITAOF would be answered, unless `appendfsync` is `no`.
    void assertAllIsDurable() {
        if (!hasExited && isOn()) {
            assertThat(server.log().safePlace()).as("the offset that is reported as fsynced").isEqualTo(offset());
        }
    }
}
