package readis.storage;

import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.KeyspaceEvent.Kind;

/// The commands of [StubNumber] and [StubSet]. Each is the shortest use of one way in which a data type calls [Database].
/// A `time` counts ms from the start of the test clock.
final class StubCommands {

    /// These and the [generic commands][GenericCommands].
    static final Rooms ALL = (keyspace, clock) -> {
        keyspace.accessClock().set(clock.millis());
        return Stream.concat(GenericCommands.rows(keyspace, Seed.random(), () -> { }).stream(),
                new StubCommands(keyspace, clock).rows().stream()).toList();
    };

    private final Keyspace keyspace;
    private final InstantSource clock;

    private StubCommands(Keyspace keyspace, InstantSource clock) {
        this.keyspace = keyspace;
        this.clock = clock;
    }

    private interface Write {
        /// True if it changed the key.
        boolean run(Database database, Bytes key, Request request);
    }

    private List<Command> rows() {
        return List.of(
                write("put", "key number", (database, key, request) -> {
                    database.set(key, new StubNumber(number(request, 2)));
                    return true;
                }),
                write("putex", "key number time", (database, key, request) -> {
                    database.setMortal(key, new StubNumber(number(request, 2)), time(request, 3));
                    return true;
                }),
                write("update", "key number", (database, key, request) -> {
                    database.find(key, StubNumber.class);
                    database.update(key, new StubNumber(number(request, 2)));
                    return true;
                }),
                write("grow", "key count", StubCommands::grow),
                write("expire", "key time", StubCommands::expire),
                write("expireelement", "key time", StubCommands::expireElement),
                write("persist", "key", (database, key, _) -> database.find(key).isPresent() && database.clearDeadline(key)),
                Command.named("size").syntax("key").flags(READONLY).runs(this::size),
                Command.named("take").syntax("key count").flags(WRITE).runs(this::take),
                Command.named("btake").syntax("timeout count key...").flags(WRITE).runs(this::takeOrBlock),
                Command.named("awaitdel").syntax("timeout key").flags(READONLY).runs(this::awaitDeletion));
    }

    /// A command that replies whether it changed its key, and then publishes an event with its own name.
    private Command write(String name, String syntax, Write write) {
        return Command.named(name).syntax(syntax).flags(WRITE).runs((session, request) -> {
            Database database = keyspace.of(session);
            boolean changed = write.run(database, request.word(1), request);
            if (changed) {
                database.changed(Kind.STRING, name, request.word(1));
            }
            return Reply.flag(changed);
        });
    }

    private static boolean grow(Database database, Bytes key, Request request) {
        database.find(key, StubSet.class).ifPresentOrElse(set -> set.grow(number(request, 2)),
                () -> database.update(key, new StubSet(number(request, 2))));
        return true;
    }

    private static boolean expire(Database database, Bytes key, Request request) {
        Optional<Value> found = database.find(key);
        found.ifPresent(_ -> database.setDeadline(key, time(request, 2)));
        return found.isPresent();
    }

    private static boolean expireElement(Database database, Bytes key, Request request) {
        Optional<StubSet> found = database.find(key, StubSet.class);
        found.ifPresent(set -> {
            set.expireElementAt(request.word(2).equalsIgnoreCase("never") ? Value.NEVER : time(request, 2));
            database.follow(key, set);
        });
        return found.isPresent();
    }

    private Reply size(Session session, Request request) {
        return Reply.integer(keyspace.of(session).read(request.word(1), StubSet.class).map(StubSet::size).orElse(0));
    }

    /// Removes `count` members if the set has so many.
    private Reply take(Session session, Request request) {
        return Reply.flag(take(keyspace.of(session), request.word(1), number(request, 2)));
    }

    private static boolean take(Database database, Bytes key, int count) {
        if (database.find(key).orElse(null) instanceof StubSet set && set.size() >= count) {
            set.shrink(count);
            database.reduced(Kind.SET, "take", key, count, set.size() == 0);
            return true;
        }
        return false;
    }

    /// Like BLPOP: takes from the first key that has enough members, and replies with that key.
    private Reply takeOrBlock(Session session, Request request) {
        List<Bytes> keys = request.words().subList(3, request.size());
        for (Bytes key : keys) {
            if (take(keyspace.of(session), key, number(request, 2))) {
                return Reply.bulk(key);
            }
        }
        return block(session, request, keys, false);
    }

    /// Blocks while the key holds a set. Like XREADGROUP, it must be retried when the key is gone.
    private Reply awaitDeletion(Session session, Request request) {
        boolean isSet = keyspace.of(session).peek(request.word(2)).filter(StubSet.class::isInstance).isPresent();
        return isSet ? block(session, request, List.of(request.word(2)), true) : Reply.OK;
    }

    private Reply block(Session session, Request request, List<Bytes> keys, boolean alsoWithoutKey) {
        long timeout = Wait.milliseconds(request.word(1), clock.millis());
        Wait wait = alsoWithoutKey ? new Wait(session.database(), keys, StubSet.class, true, timeout)
                : new Wait(session.database(), keys, StubSet.class, timeout);
        return keyspace.blockedClients().park(session, request, wait, Reply.NULL_ARRAY);
    }

    private static int number(Request request, int index) {
        return Integer.parseInt(request.word(index).toString());
    }

    private static long time(Request request, int index) {
        return TestDatabase.START + number(request, index);
    }
}
