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

/// Checks each command before it runs, to confine users to their namespace (law NSP-1) and enforce its limits (law NSP-2).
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

    /// The reason, if any, to refuse a key from another database.
    Optional<Reply.Error> refusal(Namespace namespace, Bytes key) {
        Limits limits = namespace.limits();
        Database database = keyspace.databases().get(namespace.database());
        if (limits.memory() > 0 && database.weight() >= limits.memory()) {
            return Optional.of(NamespaceErrors.tooMuchMemory(namespace));
        }
        return limits.keys() > 0 && database.size() >= limits.keys() && database.contents().value(key).isEmpty()
                ? Optional.of(NamespaceErrors.tooManyKeys(namespace)) : Optional.empty();
    }

    /// An upper bound on the keys that the request adds: those it may write that do not exist yet. Expired keys count as
    /// existing until they are deleted, as in DBSIZE.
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

    /// Commands that may use more memory can create the keys they write. Among the others only SMOVE can, because it adds
    /// to a value; RENAME overwrites one and removes as many keys as it creates.
    private static boolean makesKeys(Command command, List<String> flags) {
        return command.has(CommandFlag.DENYOOM) ? flags.contains("insert") || flags.contains("update")
                : flags.contains("RW") && flags.contains("insert");
    }
}
