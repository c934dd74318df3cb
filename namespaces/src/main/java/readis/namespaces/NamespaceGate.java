package readis.namespaces;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;

/// Looks at each command before it runs: a client whose user belongs to a namespace is in it and in no other (law NSP-1),
/// and no namespace takes more than it may (law NSP-2).
class NamespaceGate implements Gate {

    private final NamespaceTable table;
    private final Keyspace keyspace;

    NamespaceGate(NamespaceTable table, Keyspace keyspace) {
        this.table = table;
        this.keyspace = keyspace;
    }

    @Override
    public Verdict check(Session session, Command command, Request request) {
        Optional<String> home = session.permissions().rule(HomeRule.NAME);
        if (home.isPresent()) {
            Optional<Namespace> namespace = table.named(home.get());
            if (namespace.isEmpty()) {
                return command.has(CommandFlag.NO_AUTH) ? Verdict.PASS
                        : new Verdict.Answer(NamespaceErrors.missingHome(home.get()));
            }
            session.confineTo(namespace.get().database());
        } else if (session.isConfined()) {
            session.release();
        }
        return table.in(session.database()).flatMap(namespace -> refusal(namespace, command, request))
                .<Verdict>map(Verdict.Answer::new).orElse(Verdict.PASS);
    }

    private Optional<Reply.Error> refusal(Namespace namespace, Command command, Request request) {
        Limits limits = namespace.limits();
        Database database = keyspace.databases().get(namespace.database());
        if (limits.memory() > 0 && command.has(CommandFlag.DENYOOM) && database.weight() >= limits.memory()) {
            return Optional.of(NamespaceErrors.tooMuchMemory(namespace));
        }
        boolean mayExceed = limits.keys() > 0 && database.size() + request.size() > limits.keys();
        // A namespace can be over a lowered limit. Commands that add no key, such as GET and DEL, must still run.
        return mayExceed && newKeys(database, command, request) > Math.max(0, limits.keys() - database.size())
                ? Optional.of(NamespaceErrors.tooManyKeys(namespace)) : Optional.empty();
    }

    /// Why a key that comes from another database has to stay there.
    Optional<Reply.Error> refusal(Namespace namespace, Bytes key) {
        Limits limits = namespace.limits();
        Database database = keyspace.databases().get(namespace.database());
        if (limits.memory() > 0 && database.weight() >= limits.memory()) {
            return Optional.of(NamespaceErrors.tooMuchMemory(namespace));
        }
        return limits.keys() > 0 && database.size() >= limits.keys() && database.contents().value(key).isEmpty()
                ? Optional.of(NamespaceErrors.tooManyKeys(namespace)) : Optional.empty();
    }

    /// How many keys the request can add, at most: those that it may write and that are not there yet. A key that has
    /// expired and is still there counts, as it does for DBSIZE.
    int newKeys(Database database, Command command, Request request) {
        if (!command.has(CommandFlag.WRITE)) {
            return 0;
        }
        Set<Bytes> missing = new HashSet<>();
        for (KeySpec spec : command.keys()) {
            if (makesKeys(command, spec.flagsIn().apply(request))) {
                for (int position : spec.positions(request).orElse(List.of())) {
                    Bytes key = request.word(position);
                    if (database.contents().value(key).isEmpty()) {
                        missing.add(key);
                    }
                }
            }
        }
        return missing.size();
    }

    /// What needs memory can make the keys that it writes. Of the others only SMOVE can: it adds to a value, while RENAME
    /// overwrites one, and takes away as many keys as it makes.
    private static boolean makesKeys(Command command, List<String> flags) {
        return command.has(CommandFlag.DENYOOM) ? flags.contains("insert") || flags.contains("update")
                : flags.contains("RW") && flags.contains("insert");
    }
}
