package readis.namespaces;

import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.OWN_DATABASE;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AclCategory;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.modules.ModuleContext;

/// The commands by which clients use namespaces: NAMESPACES, NSUSE, NSINFO, NSKEYS.
final class NamespaceCommands {

    private static final Bytes SCAN = Bytes.of("SCAN");
    private static final Bytes START = Bytes.of("0");

    private final ModuleContext server;
    private final NamespaceTable table;

    NamespaceCommands(ModuleContext server, NamespaceTable table) {
        this.server = server;
        this.table = table;
    }

    List<Command> rows() {
        return List.of(
                Command.named("namespaces").summary("Returns the names of all namespaces.")
                        .complexity("O(N) with N being the number of namespaces.")
                        .flags(READONLY, FAST, OWN_DATABASE).runs((session, _) -> new Reply.Array(table.visibleTo(session)
                                .stream().<Reply>map(namespace -> Reply.bulk(namespace.name())).toList())),
                Command.named("nsuse").summary("Selects the database of a namespace. Returns its number.")
                        .syntax("name").flags(STALE, FAST).categories(AclCategory.CONNECTION).runs(this::use),
                Command.named("nsinfo").summary("Returns the usage and limits of a namespace.").syntax("name")
                        .flags(READONLY, FAST, OWN_DATABASE).runs(this::info),
                Command.named("nskeys").summary("Iterates over the keys of a namespace, as SCAN does.")
                        .complexity("O(1) for every call.")
                        .syntax("name [cursor:integer [MATCH pattern:pattern] [COUNT count:integer] [TYPE type]]")
                        .flags(READONLY, OWN_DATABASE).tips("nondeterministic_output").runs(this::keys));
    }

    private Namespace named(Session session, Request request) {
        return table.named(request.word(1).toLatin1(), session);
    }

    private Reply use(Session session, Request request) {
        Namespace namespace = named(session, request);
        new NamespaceAccess(server, session, namespace).check();
        session.select(namespace.database());
        return number(session, namespace);
    }

    /// A confined client sees its own database as number 0.
    private static Reply number(Session session, Namespace namespace) {
        return Reply.integer(session.isConfined() ? 0 : namespace.database());
    }

    private Reply info(Session session, Request request) {
        Namespace namespace = named(session, request);
        Database database = server.keyspace().databases().get(namespace.database());
        Limits limits = namespace.limits();
        return new Reply.Map(List.of(
                Reply.entry("db", number(session, namespace)),
                Reply.entry("keys", Reply.integer(database.size())),
                Reply.entry("expires", Reply.integer(database.volatileSize())),
                Reply.entry("memory", Reply.integer(server.memoryUsage(database))),
                Reply.entry("maxkeys", Reply.integer(limits.keys())),
                Reply.entry("maxmemory", Reply.integer(limits.memory())),
                Reply.entry("ttl", Reply.integer(limits.ttl()))));
    }

    /// The client needs permission for SCAN. Unlike SCAN, this lists only the keys that it may read.
    private Reply keys(Session session, Request request) {
        List<Bytes> scan = new ArrayList<>(List.of(SCAN));
        scan.addAll(request.size() > 2 ? request.words().subList(2, request.size()) : List.of(START));
        Reply.Array page = (Reply.Array) new NamespaceAccess(server, session, named(session, request)).run(Request.of(scan));
        AllowedKeys readable = session.permissions().readableKeys(request);
        List<Reply> keys = ((Reply.Array) page.items().getLast()).items().stream()
                .filter(key -> readable.contains(((Reply.Bulk) key).value())).toList();
        return Reply.array(page.items().getFirst(), new Reply.Array(keys));
    }
}
