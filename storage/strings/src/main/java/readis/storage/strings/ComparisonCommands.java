package readis.storage.strings;

import static readis.protocol.command.AclCategory.STRING;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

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
import readis.storage.Value;

/// Compare-and-delete, which releases a lock only for its holder: Redis's DELEX with DIGEST, and Valkey's DELIFEQ.
///
/// The effect is a plain DEL, which every version of Redis can replay.
final class ComparisonCommands {

    private static final Reply.Error NOT_A_STRING =
            Reply.error("ERR Key should be of string type if conditions are specified");
    private static final Reply.Error BAD_CONDITION = Reply.error("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");

    private final Keyspace keyspace;

    ComparisonCommands(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    List<Command> rows() {
        return List.of(
                row("digest", "8.4.0", "Returns the XXH3 hash of a string value.").syntax("key")
                        .keys(KeySpec.at(1, "RO access")).flags(READONLY, FAST).runs(this::digest),
                row("delex", "8.4.0", "Deletes a key if its value or digest meets a condition.")
                        .syntax("key [condition=" + ValueCondition.SYNTAX + "]")
                        .keys(KeySpec.at(1, "RW delete variable_flags")
                                .varying(request -> request.size() == 2 ? "RM delete" : "RW delete"))
                        .flags(WRITE, FAST).runs(this::deleteIf),
                row("delifeq", "9.0.0", "Deletes a key if it holds the given string. A Valkey command.")
                        .syntax("key value").keys(KeySpec.at(1, "RM delete")).flags(WRITE, FAST).runs(this::deleteIfEqual));
    }

    private static Command.Row row(String name, String since, String summary) {
        return Command.named(name).group("string").since(since).summary(summary).categories(STRING)
                .complexity("O(N) where N is the length of the value.");
    }

    private Reply digest(Session session, Request request) {
        return keyspace.of(session).read(request.word(1), StringValue.class)
                .<Reply>map(value -> Reply.bulk(ValueCondition.digest(value))).orElse(Reply.NULL);
    }

    private Reply deleteIf(Session session, Request request) {
        if (request.size() != 2 && request.size() != 4) {
            throw new CommandException(Errors.wrongArity("delex"));
        }
        Database database = keyspace.of(session);
        Bytes key = request.word(1);
        boolean matches = database.find(key).filter(value -> request.size() == 2 || matches(value, request)).isPresent();
        return matches ? delete(database, key) : Reply.flag(false);
    }

    private static boolean matches(Value value, Request request) {
        if (!(value instanceof StringValue string)) {
            throw new CommandException(NOT_A_STRING);
        }
        ValueCondition.Operator operator = ValueCondition.Operator.named(request.word(2))
                .orElseThrow(() -> new CommandException(BAD_CONDITION));
        return new ValueCondition(operator, request.word(3)).holdsFor(Optional.of(string));
    }

    private Reply deleteIfEqual(Session session, Request request) {
        Database database = keyspace.of(session);
        Bytes key = request.word(1);
        ValueCondition condition = new ValueCondition(ValueCondition.Operator.IFEQ, request.word(2));
        return condition.holdsFor(database.find(key, StringValue.class)) ? delete(database, key) : Reply.flag(false);
    }

    private Reply delete(Database database, Bytes key) {
        database.remove(key);
        database.changed(Kind.GENERIC, "del", key);
        keyspace.effects().insteadOf(database.index(), Request.of(List.of(Bytes.of("DEL"), key)));
        return Reply.flag(true);
    }
}
