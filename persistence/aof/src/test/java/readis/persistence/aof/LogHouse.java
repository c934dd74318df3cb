package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.expiration.Expiration;
import readis.persistence.Archive;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FunctionLibraries;
import readis.persistence.Loading;
import readis.persistence.LosingDisk;
import readis.persistence.Notices;
import readis.persistence.Persistence;
import readis.persistence.snapshot.ForklessSnapshots;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.Conversation;
import readis.storage.DeadlinePolicy;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.Storage;

/// A keyspace with its log on some disk, and no server around them: each step is flushed as a round of the loop is.
final class LogHouse {

    /// Where the log stands.
    static final Path DIRECTORY = LosingDisk.root().resolve("appendonlydir");

    /// Who does what blocks, whether snapshots go on until they are [ended][#endSnapshot()].
    record Surroundings(Background background, boolean slow) {
        static final Surroundings SIMPLE = new Surroundings(Background.NONE, false);
        static final Surroundings SLOW = new Surroundings(Background.NONE, true);
    }

    private final Conversation conversation;
    private final ForklessSnapshots snapshots;
    private final AofRoom room;
    private final List<String> said = new ArrayList<>();
    private final List<Request> queue = new ArrayList<>();
    private final List<Directive<?>> directives = new ArrayList<>();
    private Persistence persistence;
    private Expiration expiration;
    private boolean usesReplaySessions;
    private boolean queues;

    /// A house that has read what there is on `disk`, and goes on from there.
    ///
    /// @param settings each name before its value
    static LogHouse on(Disk disk, String... settings) {
        return in(Surroundings.SIMPLE, disk, settings);
    }

    /// The same in other surroundings.
    static LogHouse in(Surroundings surroundings, Disk disk, String... settings) {
        LogHouse house = new LogHouse(disk, surroundings, settings);
        house.start();
        return house;
    }

    LogHouse(Disk disk, Surroundings surroundings, String... settings) {
        Loading[] loading = new Loading[1];
        conversation = new Conversation(this::commands, clock -> {
            loading[0] = new Loading(clock);
            DeadlinePolicy policy = deadline -> clock.millis() > deadline;
            return loading[0].sparing(policy);
        });
        snapshots = new ForklessSnapshots(conversation.keyspace(), disk, Background.NONE, () -> 0);
        Notices notices = new Notices() {
            @Override
            public void notice(String text) {
                said.add(text);
            }

            @Override
            public void warning(String text) {
                said.add(text);
            }
        };
        room = new AofRoom(new AppendOnlyLog.Surroundings(conversation.keyspace().effects(), disk, LosingDisk::root,
                conversation.clock(), surroundings.background(), notices,
                surroundings.slow() ? snapshots : new AtOnce(snapshots),
                () -> persistence.snapshot(true), persistence::logBaseReader,
                FunctionLibraries.NONE, loading[0], this::replay));
        conversation.keyspace().effects().listen(room.log());
        directives.addAll(room.directives());
        set("appendonly", "yes");
        for (int i = 0; i < settings.length; i += 2) {
            set(settings[i], settings[i + 1]);
        }
    }

    private List<Command> commands(Keyspace keyspace, HandClock clock) {
        Storage storage = new Storage(keyspace, clock, Seed.random(), () -> Rooms.LONGEST_STRING, () -> { });
        persistence = new Persistence("7.2.4", keyspace, storage.encodings(), clock, FunctionLibraries.NONE);
        expiration = new Expiration(keyspace, clock, () -> 0, () -> 10L);
        directives.addAll(storage.directives());
        directives.addAll(persistence.directives());
        return Stream.of(storage.commands(), persistence.commands(), expiration.commands()).flatMap(List::stream).toList();
    }

    Expiration expiration() {
        return expiration;
    }

    /// Replays each file in the session that the loader passes, as a server does, instead of in the client's.
    void useReplaySessions() {
        usesReplaySessions = true;
    }

    /// CONFIG SET.
    void set(String name, String value) {
        directives.stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow().set(value);
    }

    /// Reads what there is, and begins to write.
    void start() {
        log().readManifest();
        log().load().ifPresent(LogLoading::finish);
        log().open();
        conversation.heardEffects();
        conversation.ask("SELECT 0");
    }

    /// What transactions would do.
    private boolean replay(Session session, Request request) {
        Consumer<Request> run = usesReplaySessions ? command -> conversation.ask(session, command) : conversation::ask;
        switch (request.name().toLowerCase().toString()) {
            case "multi" -> queues = true;
            case "exec" -> {
                queues = false;
                queue.forEach(run);
                queue.clear();
            }
            default -> {
                if (queues) {
                    queue.add(request);
                } else if (conversation.table().find(request).isEmpty()) {
                    return false;
                } else {
                    run.accept(request);
                }
            }
        }
        return true;
    }

    AppendOnlyLog log() {
        return room.log();
    }

    Conversation conversation() {
        return conversation;
    }

    /// Takes a step, and makes sure of it.
    void take(Step step) {
        if (step.toString().equals("BGREWRITEAOF")) {
            rewrite();
        } else {
            conversation.take(step);
        }
        log().flush();
    }

    void say(String... lines) {
        for (String line : lines) {
            take(Step.of(line));
        }
    }

    /// BGREWRITEAOF.
    Reply rewrite() {
        Request request = Request.of("BGREWRITEAOF");
        return room.commands().getFirst().handler().orElseThrow().handle(new Session(1, true), request);
    }

    /// A snapshot that is no business of the log begins; `done` is run when it is complete.
    void beginSnapshot(Runnable done) {
        snapshots.begin(Archive.format(conversation), LosingDisk.root().resolve("dump.rdb"), failure -> {
            assertThat(failure).isEmpty();
            done.run();
        });
    }

    /// BGSAVE, which is refused during another snapshot.
    void saveUnlessBusy() {
        if (!snapshots.isRunning()) {
            snapshots.begin(persistence.snapshot(false), LosingDisk.root().resolve("dump.rdb"), _ -> { });
        }
    }

    /// Writes the snapshot that goes on to its end.
    void endSnapshot() {
        while (snapshots.isRunning()) {
            snapshots.slice();
        }
    }

    /// CONFIG RESETSTAT.
    void resetFigures() {
        room.resetFigures();
    }

    /// A tick, and the end of a round.
    void tick() {
        room.tick();
        log().flush();
    }

    Map<String, Conversation.Held> contents() {
        return conversation.contents();
    }

    /// What the server's log would say.
    List<String> said() {
        return said;
    }

    /// The figure called `name` in INFO.
    String figure(String name) {
        InfoPage page = new InfoPage();
        room.report(page);
        return page.sections().get("Persistence").get(name);
    }

    /// What stands in a file of the log.
    static String text(LosingDisk disk, String name) {
        return disk.contents().getOrDefault(DIRECTORY.resolve(name), Bytes.EMPTY).toLatin1();
    }
}
