package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import readis.persistence.CrashPointDisk;
import readis.persistence.CrashPointDisk.Crash;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.LosingDisk;
import readis.persistence.QueuedBackground;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.storage.Conversation;
import readis.storage.Conversation.Held;

/// One life of a server with an AOF, checked at every crash point.
///
/// The model is the list of states that the keyspace has had. After any crash the server must restart with one of them,
/// and with none older than the AOF has promised: [AppendOnlyLog#safePlace] after a power loss, and the last successful
/// flush after kill -9.
final class AofRun {

    enum Event {
        /// A write that gives a wrong result if it is replayed twice.
        INCR,
        /// Two writes, which the AOF wraps in MULTI and EXEC.
        TRANSACTION,
        /// Switches between databases 0 and 1.
        SELECT,
        /// The replication offset advances without a write.
        PING,
        SECOND_PASSES,
        FSYNC_ENDS,
        BGREWRITEAOF,
        SNAPSHOT_ENDS,
        AOF_ON,
        AOF_OFF
    }

    /// Many crashes leave the same files.
    private static final Map<Map<Path, Bytes>, Map<String, Held>> RECOVERED = new HashMap<>();
    private static final int MOST_REMEMBERED = 5000;

    final LosingDisk machine = new LosingDisk();
    final CrashPointDisk disk = new CrashPointDisk(machine);
    final LogHouse server;

    private final QueuedBackground background = new QueuedBackground();
    private final List<Map<String, Held>> history = new ArrayList<>(List.of(Map.of()));
    private int database;
    private int flushed;
    private int durable;
    private boolean hasExited;

    /// @param isOn whether the server starts with `appendonly yes`
    /// @param fault counts the calls after the start
    AofRun(String appendfsync, boolean isOn, Fault fault) {
        server = LogHouse.in(new LogHouse.Surroundings(background, true), disk,
                "appendfsync", appendfsync, "appendonly", isOn ? "yes" : "no");
        server.log().countBy(this::offset);
        disk.takeCrashes();
        disk.inject(fault);
    }

    private int offset() {
        return history.size() - 1;
    }

    /// Runs one round of the event loop for each event, and checks its crash points.
    AofRun run(List<Event> events) {
        for (Iterator<Event> rest = events.iterator(); rest.hasNext() && !hasExited;) {
            round(rest.next());
            disk.takeCrashes().forEach(this::check);
            if (!hasExited) {
                notePromises();
            }
            disk.crashesNow().forEach(this::check);
        }
        return this;
    }

    private void round(Event event) {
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

    private void happen(Event event) {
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
        }
    }

    /// The server rejects writes while the AOF reports a failure.
    private void write(Runnable commands) {
        if (server.log().failure().isEmpty()) {
            commands.run();
            history.add(server.contents());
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
        if (isAcknowledged && server.log().syncsAlways()) {
            durable = offset();
        }
    }

    private void check(Crash crash) {
        int oldest = crash.isPowerLoss() ? durable : flushed;
        Map<String, Held> recovered = recover(crash);
        if (history.lastIndexOf(recovered) < oldest) {
            fail("after %s, with the failed calls %s, the data is %s instead of one of %s", crash, disk.failedCalls(),
                    recovered, history.subList(oldest, history.size()));
        }
    }

    private Map<String, Held> recover(Crash crash) {
        if (RECOVERED.size() > MOST_REMEMBERED) {
            RECOVERED.clear();
        }
        Map<Path, Bytes> files = new HashMap<>(crash.files());
        files.keySet().removeIf(file -> file.getFileName().toString().startsWith("temp-"));
        try {
            return RECOVERED.computeIfAbsent(files, _ -> LogHouse.on(crash.disk()).contents());
        } catch (UnrecoverableException refused) {
            throw new AssertionError("no restart after " + crash + "; failed calls: " + disk.failedCalls(), refused);
        }
    }

    /// Ends the fault, and checks that the AOF catches up by itself.
    AofRun assertRecovers() {
        disk.heal();
        List<Event> wait = List.of(Event.SECOND_PASSES, Event.SNAPSHOT_ENDS, Event.FSYNC_ENDS, Event.FSYNC_ENDS);
        for (int seconds = 0; seconds < 2 || !background.isIdle() && !hasExited; seconds++) {
            run(wait);
        }
        run(List.of(Event.PING));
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
