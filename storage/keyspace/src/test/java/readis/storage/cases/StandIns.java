package readis.storage.cases;

import java.util.List;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.storage.Database;
import readis.storage.Fingerprint;
import readis.storage.Keyspace;
import readis.storage.Rooms;

/// Minimal versions of the commands that a table needs from modules above the data types.
final class StandIns {

    /// The flags that COMMAND INFO shows here: those on which gates, scripts and replicas act.
    static final List<CommandFlag> FLAGS = List.of(CommandFlag.WRITE, CommandFlag.READONLY, CommandFlag.DENYOOM,
            CommandFlag.ADMIN, CommandFlag.BLOCKING, CommandFlag.FAST);

    private StandIns() {
    }

    static Rooms addedTo(Rooms commands) {
        return (keyspace, clock) -> {
            List<Command> real = commands.commands(keyspace, clock);
            return Stream.concat(real.stream(), standIns(keyspace, new CommandTable(real))).toList();
        };
    }

    private static Stream<Command> standIns(Keyspace keyspace, CommandTable real) {
        return Stream.of(
                Command.named("pexpireat").syntax("key time")
                        .runs((session, request) -> expireAt(keyspace.of(session), request)),
                Command.named("pexpiretime").syntax("key")
                        .runs((session, request) -> expireTime(keyspace.of(session), request.word(1))),
                Command.named("debug").syntax("digest-value key")
                        .runs((session, request) -> digest(keyspace.of(session), request.word(2))),
                Command.named("command").syntax("info [name]").runs((_, request) -> info(real, request)));
    }

    private static Reply expireAt(Database database, Request request) {
        if (database.peek(request.word(1)).isPresent()) {
            database.setDeadline(request.word(1), Long.parseLong(request.word(2).toString()));
            database.changedQuietly();
        }
        return Reply.OK;
    }

    private static Reply expireTime(Database database, Bytes key) {
        return Reply.integer(database.peek(key).isEmpty() ? -2 : database.deadline(key).orElse(-1L));
    }

    private static Reply digest(Database database, Bytes key) {
        Fingerprint digest = new Fingerprint();
        database.peek(key).ifPresent(value -> value.addTo(digest));
        database.deadline(key).ifPresent(_ -> digest.xor(Bytes.of("!!expire!!")));
        return Reply.array(Reply.simple(digest.toString()));
    }

    /// Replies with the arity and the [#FLAGS] of one command. A subcommand is written `xgroup:create`.
    private static Reply info(CommandTable real, Request request) {
        if (request.size() < 3) {
            return Reply.NULL;
        }
        Command command = real.find(Request.of(request.word(2).toString().split(":"))).orElseThrow();
        return Reply.simple(command.arity() + " " + FLAGS.stream().filter(command::has).toList());
    }
}
