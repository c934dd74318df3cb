package readis.storage.strings;

import static readis.protocol.command.AclCategory.STRING;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.WRITE;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;

/// GETEX: a GET that also decides how long the key goes on living.
///
/// The value does not change, so what is replayed is only the new deadline: PEXPIREAT, PERSIST, or DEL when the deadline
/// has passed already.
final class GetexCommand {

    private final Keyspace keyspace;
    private final InstantSource clock;

    GetexCommand(Keyspace keyspace, InstantSource clock) {
        this.keyspace = keyspace;
        this.clock = clock;
    }

    Command row() {
        return Command.named("getex").group("string").since("6.2.0")
                .summary("Returns the string value of a key after setting its expiration time.")
                .syntax("key [expiration=EX seconds:integer | PX milliseconds:integer"
                        + " | EXAT unix-time-seconds:unix-time | PXAT unix-time-milliseconds:unix-time | PERSIST]")
                .keys(KeySpec.at(1, "RW access update").noted("RW and UPDATE because it changes the TTL"))
                .flags(WRITE, FAST).categories(STRING)
                .runs(this::run);
    }

    private Reply run(Session session, Request request) {
        Database database = keyspace.of(session);
        Bytes key = request.word(1);
        Optional<DeadlineUnit> unit = request.size() > 3 ? DeadlineUnit.named(request.word(2)) : Optional.empty();
        boolean persist = request.size() > 2 && unit.isEmpty();
        requireRepetition(request, persist ? "persist" : "", unit);
        Optional<StringValue> value = database.read(key, StringValue.class);
        if (value.isEmpty()) {
            return Reply.NULL;
        }
        if (persist) {
            persist(database, key);
        }
        unit.ifPresent(chosen -> expire(database, key, chosen, request.word(request.size() - 1)));
        return Reply.bulk(value.get().bytes());
    }

    /// An option may stand there several times, and the last one counts; but two that differ contradict each other.
    private static void requireRepetition(Request request, String option, Optional<DeadlineUnit> unit) {
        int words = unit.isPresent() ? 2 : 1;
        boolean isWhole = request.size() % words == 0;
        for (int i = 2; i < request.size(); i += words) {
            String expected = unit.map(DeadlineUnit::name).orElse(option);
            if (!isWhole || !request.word(i).equalsIgnoreCase(expected)) {
                throw new CommandException(Errors.SYNTAX);
            }
        }
    }

    private void persist(Database database, Bytes key) {
        if (database.clearDeadline(key)) {
            database.changed(Kind.GENERIC, "persist", key);
            replay(database, "PERSIST", key);
        }
    }

    private void expire(Database database, Bytes key, DeadlineUnit unit, Bytes amount) {
        long deadline = unit.deadline(amount, clock.millis(), "getex");
        if (unit.isAbsolute() && keyspace.diesAtOnce(deadline, clock.millis())) {
            database.remove(key);
            database.changed(Kind.GENERIC, "del", key);
            replay(database, "DEL", key);
        } else {
            database.setDeadline(key, deadline);
            database.changed(Kind.GENERIC, "expire", key);
            replay(database, "PEXPIREAT", key, Bytes.of(deadline));
        }
    }

    private void replay(Database database, String name, Bytes... words) {
        List<Bytes> whole = new ArrayList<>(List.of(Bytes.of(name)));
        whole.addAll(List.of(words));
        keyspace.effects().insteadOf(database.index(), Request.of(whole));
    }
}
