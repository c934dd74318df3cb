package readis.namespaces;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.KeySpec;
import readis.storage.Database;
import readis.storage.modules.ModuleContext;

/// Enforces MAXKEYS and MAXMEMORY (law NSP-2).
record Quotas(ModuleContext server) {

    /// Commands that write only to a key that exists, although their flags and key specifications allow for more.
    private static final Set<String> NEVER_CREATE = Set.of("lpushx", "rpushx", "linsert", "lset", "xsetid",
            "xgroup|createconsumer", "hexpire", "hpexpire", "hexpireat", "hpexpireat");
    private static final Set<String> ADD_FLAGS = Set.of("nx", "xx", "gt", "lt", "ch", "incr");

    /// The reason, if any, to refuse a command in `namespace`.
    Optional<Reply.Error> refusal(Namespace namespace, Command command, Request request) {
        Limits limits = namespace.limits();
        Database database = server.keyspace().databases().get(namespace.database());
        if (limits.memory() > 0 && command.has(CommandFlag.DENYOOM) && server.memoryUsage(database) >= limits.memory()) {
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
        Database database = server.keyspace().databases().get(namespace.database());
        if (limits.memory() > 0 && server.memoryUsage(database) >= limits.memory()) {
            return Optional.of(NamespaceErrors.tooMuchMemory(namespace));
        }
        return limits.keys() > 0 && database.size() >= limits.keys() && database.contents().value(key).isEmpty()
                ? Optional.of(NamespaceErrors.tooManyKeys(namespace)) : Optional.empty();
    }

    /// An upper bound on the keys that the request adds: those it may write that do not exist yet. Expired keys count as
    /// existing until they are deleted, as in DBSIZE.
    private static int newKeys(Database database, Command command, Request request) {
        if (!command.has(CommandFlag.WRITE) || command.has(CommandFlag.METADATA) || onlyUpdates(command, request)) {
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

    private static boolean onlyUpdates(Command command, Request request) {
        return switch (command.fullName()) {
            case "set" -> words(request, 3).takeWhile(option -> !option.equals("ifne") && !option.equals("ifdne"))
                    .anyMatch(Set.of("xx", "ifeq", "ifdeq")::contains);
            case "zadd", "geoadd" -> words(request, 2).takeWhile(ADD_FLAGS::contains).anyMatch("xx"::equals);
            case "xadd" -> request.word(2).equalsIgnoreCase("nomkstream");
            default -> NEVER_CREATE.contains(command.fullName());
        };
    }

    private static Stream<String> words(Request request, int first) {
        return request.words().stream().skip(first).map(word -> word.toLowerCase().toLatin1());
    }

    /// Commands that may use more memory can create the keys they write. Among the others only SMOVE can, because it adds
    /// to a value; RENAME overwrites one and removes as many keys as it creates.
    private static boolean makesKeys(Command command, List<String> flags) {
        return command.has(CommandFlag.DENYOOM) ? flags.contains("insert") || flags.contains("update")
                : flags.contains("RW") && flags.contains("insert");
    }
}
