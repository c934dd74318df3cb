package readis.persistence.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import readis.persistence.Archive;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.persistence.Notices;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.InfoPage;
import readis.storage.Conversation;
import readis.storage.HandClock;
import readis.storage.Keyspace;

/// A keyspace that is saved on some disk, and no server around them. What blocks is done when a test wants it.
final class SaveHouse {

    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Disk disk;
    private final Path directory;
    private final Conversation conversation;
    private ForklessSnapshots snapshots;
    private SaveRoom room;

    SaveHouse(Disk disk) {
        this(disk, LosingDisk.root());
    }

    SaveHouse(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        conversation = new Conversation(Archive.rooms().and(this::commands));
    }

    private List<Command> commands(Keyspace keyspace, HandClock clock) {
        snapshots = new ForklessSnapshots(keyspace, disk,
                (work, done) -> waiting.add(() -> done.accept(Background.failureOf(work))), () -> 0);
        room = new SaveRoom(new Saves.Surroundings(
                keyspace.effects(), disk, () -> directory, clock, Notices.NONE, snapshots, this::format));
        return room.commands();
    }

    SnapshotFormat format() {
        return Archive.format(conversation);
    }

    /// CONFIG SET.
    void set(String name, String value) {
        room.directives().stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow().set(value);
    }

    Reply ask(String line) {
        return conversation.ask(line);
    }

    Reply ask(Request request) {
        return conversation.ask(request);
    }

    /// CONFIG RESETSTAT.
    void resetFigures() {
        room.resetFigures();
    }

    /// FLUSHALL, of which a server tells those who save.
    void flushAll() {
        ask("FLUSHALL");
        saves().flushed();
    }

    void pass(long seconds) {
        conversation.pass(seconds * 1000);
    }

    void tick() {
        room.tick();
    }

    /// Does all that blocks and waits to be done.
    void work() {
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    /// Goes on until no snapshot is being written and nothing waits.
    void finish() {
        work();
        while (snapshots.isRunning()) {
            if (!snapshots.hasWork()) {
                throw new AssertionError("the snapshot waits, and nothing is left to wait for");
            }
            snapshots.slice();
            work();
        }
    }

    Saves saves() {
        return room.saves();
    }

    ForklessSnapshots snapshots() {
        return snapshots;
    }

    /// The figure called `name` in INFO.
    String figure(String name) {
        InfoPage page = new InfoPage();
        room.report(page);
        snapshots.report(page);
        return page.sections().get("Persistence").get(name);
    }

    /// What a server would find that starts now.
    Map<String, Conversation.Held> saved() throws IOException {
        try (InputStream file = disk.read(saves().file())) {
            return Archive.load(Bytes.owning(file.readAllBytes()), List.of()).contents();
        }
    }
}
