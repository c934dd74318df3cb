package readis.namespaces;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.METADATA;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.modules.ModuleContext;

/// The commands that create, change and delete namespaces: NSCREATE, NSLIMIT, NSDEL.
final class AdministrationCommands {

    private static final String LIMITS = "[MAXKEYS keys:integer] [MAXMEMORY bytes] [TTL seconds:integer]";

    private final ModuleContext server;
    private final NamespaceTable table;

    AdministrationCommands(ModuleContext server, NamespaceTable table) {
        this.server = server;
        this.table = table;
    }

    List<Command> rows() {
        return List.of(
                Command.named("nscreate").summary("Gives a database a name and limits. Returns its number.")
                        .complexity("O(N) with N being the number of databases.")
                        .syntax("name [DB index:integer] " + LIMITS).flags(WRITE, ADMIN, METADATA).runs(this::create),
                Command.named("nslimit").summary("Changes the limits of a namespace; 0 removes a limit.")
                        .syntax("name " + LIMITS).arity(-4).flags(WRITE, ADMIN, METADATA).runs(this::limit),
                Command.named("nsdel").summary("Deletes a namespace: removes its database's name and limits.")
                        .syntax("name [<keys=FLUSH | KEEP>]").flags(WRITE, ADMIN, METADATA).runs(this::delete));
    }

    private Reply create(Session session, Request request) {
        String name = request.word(1).toLatin1();
        if (!name.matches(Namespace.NAME)) {
            throw new CommandException(NamespaceErrors.INVALID_NAME);
        }
        if (server.keyspace().databases().size() == 1) {
            throw new CommandException(NamespaceErrors.ONE_DATABASE);
        }
        table.named(name).ifPresent(present -> {
            throw new CommandException(NamespaceErrors.exists(present));
        });
        boolean isNumbered = request.size() > 2 && request.word(2).equalsIgnoreCase("db");
        Limits limits = Limits.NONE.with(request, isNumbered ? 4 : 2);
        Namespace created = new Namespace(name, isNumbered ? numbered(request) : free(), limits);
        put(session, created);
        return Reply.integer(created.database());
    }

    private int numbered(Request request) {
        long index = Integers.parse(request.word(3)).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
        if (index < 0 || index >= server.keyspace().databases().size()) {
            throw new CommandException(Errors.NO_SUCH_DATABASE);
        }
        table.in((int) index).ifPresent(present -> {
            throw new CommandException(NamespaceErrors.exists(present));
        });
        return (int) index;
    }

    /// The first empty, unnamed database. Database 0 is reserved as the clients' default.
    private int free() {
        return server.keyspace().databases().stream().skip(1)
                .filter(database -> database.size() == 0 && table.in(database.index()).isEmpty()).findFirst()
                .map(Database::index).orElseThrow(() -> new CommandException(NamespaceErrors.NO_DATABASE_LEFT));
    }

    /// Replicas take the number that the master has chosen.
    private void put(Session session, Namespace namespace) {
        table.put(namespace);
        server.effects().changed(1);
        server.effects().insteadOf(session.database(), namespace.creation());
    }

    private Reply limit(Session session, Request request) {
        Namespace namespace = table.named(request.word(1).toLatin1(), session);
        table.put(new Namespace(namespace.name(), namespace.database(), namespace.limits().with(request, 2)));
        server.effects().changed(1);
        return Reply.OK;
    }

    private Reply delete(Session session, Request request) {
        Namespace namespace = table.named(request.word(1).toLatin1(), session);
        String fate = request.size() == 2 ? "" : request.word(2).toLowerCase().toLatin1();
        if (request.size() > 3 || !List.of("", "flush", "keep").contains(fate)) {
            throw new CommandException(Errors.SYNTAX);
        }
        requireNoUsers(namespace);
        int keys = server.keyspace().databases().get(namespace.database()).size();
        if (keys > 0 && fate.isEmpty()) {
            throw new CommandException(NamespaceErrors.hasKeys(namespace, keys));
        }
        if (keys > 0 && fate.equals("flush")) {
            flush(session, request, namespace);
        }
        table.remove(namespace);
        server.effects().changed(1);
        server.effects().insteadOf(session.database(), Request.of("NSDEL", namespace.name(), "KEEP"));
        return Reply.OK;
    }

    /// A user whose namespace is deleted could do nothing. And if the database were reused, a client still blocked there
    /// would see another tenant's writes.
    private void requireNoUsers(Namespace namespace) {
        for (Permissions user : server.users()) {
            if (!server.isReplaying() && user.rule(HomeRule.NAME).filter(namespace.name()::equals).isPresent()) {
                throw new CommandException(NamespaceErrors.hasUsers(namespace, user.name()));
            }
        }
    }

    /// The client needs permission for FLUSHDB, and to write each key of the namespace.
    private void flush(Session session, Request request, Namespace namespace) {
        AllowedKeys writable = session.permissions().writableKeys(request);
        if (!writable.isEveryKey()) {
            server.keyspace().databases().get(namespace.database()).forEach((key, _) -> {
                if (!writable.contains(key)) {
                    throw new CommandException(Reply.error("NOPERM No permissions to access a key"));
                }
            });
        }
        new NamespaceAccess(server, session, namespace).run(Request.of("FLUSHDB"));
    }
}
