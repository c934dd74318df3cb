package readis.security;

import static readis.protocol.command.AclCategory.CONNECTION;
import static readis.protocol.command.AclCategory.PUBSUB;
import static readis.protocol.command.AclCategory.STRING;
import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.seed.Seed;

/// The module with in-memory clients and files, and a few commands that only reply OK.
class SecurityHarness implements ConnectedClients, AclFile {

    private static final KeySpec READ = KeySpec.at(1, "RO access");

    final Security security = new Security(this::table, this, this, () -> Instant.ofEpochMilli(now()), Seed.random());
    final Map<String, Bytes> files = new HashMap<>();
    final List<Session> sessions = new ArrayList<>();
    final Map<Session, Set<Bytes>> channels = new HashMap<>();
    final Map<Session, Set<Bytes>> patterns = new HashMap<>();
    boolean inTransaction;
    private final CommandTable table = new CommandTable(rows());
    private long now = 1;

    private List<Command> rows() {
        List<Command> rows = new ArrayList<>(security.commands());
        rows.add(row("get").syntax("key").keys(READ).flags(READONLY, FAST).categories(STRING).runs(this::done));
        rows.add(row("set").syntax("key value [GET]").flags(WRITE).categories(STRING)
                .keys(KeySpec.at(1, "RW access update").varying(
                        request -> request.size() > 3 ? "RW access update" : "OW update")).runs(this::done));
        rows.add(row("copy").syntax("source:key destination:key").flags(WRITE)
                .keys(READ, KeySpec.at(2, "OW update")).runs(this::done));
        rows.add(row("del").syntax("key...").flags(WRITE).keys(KeySpec.range(1, -1, 1, "RM delete")).runs(this::done));
        rows.add(row("lpush").syntax("key element").flags(WRITE).keys(KeySpec.at(1, "RW insert")).runs(this::done));
        rows.add(row("exists").syntax("key").flags(READONLY).keys(KeySpec.at(1, "RO")).runs(this::done));
        rows.add(row("spublish").syntax("channel message").categories(PUBSUB).keys(KeySpec.at(1, "not_key"))
                .runs(this::done));
        rows.add(row("ssubscribe").syntax("channel...").categories(PUBSUB).runs(this::done));
        rows.add(row("select").syntax("index").flags(FAST).categories(CONNECTION).runs(this::done));
        rows.add(row("publish").syntax("channel message").flags(FAST).categories(PUBSUB).runs(this::done));
        rows.add(row("subscribe").syntax("channel...").categories(PUBSUB).runs(this::done));
        rows.add(row("psubscribe").syntax("pattern...").categories(PUBSUB).runs(this::done));
        rows.add(row("config").holds(row("get").syntax("parameter").flags(ADMIN).runs(this::done),
                row("set").syntax("parameter value").flags(ADMIN).runs(this::done)));
        return rows;
    }

    private static Command.Row row(String name) {
        return Command.named(name);
    }

    private Reply done(Session session, Request request) {
        return Reply.OK;
    }

    CommandTable table() {
        return table;
    }

    long now() {
        return now;
    }

    void pass(long ms) {
        now += ms;
    }

    /// A client that has just connected.
    Session connect() {
        Session session = new Session(sessions.size() + 1, !security.isRequired());
        security.connected(session);
        sessions.add(session);
        return session;
    }

    /// Lets the client run a command, through the gates.
    Reply ask(Session session, String line) {
        Request request = Request.of(line.split(" "));
        Command command = command(request);
        for (Gate gate : List.<Gate>of(security::checkAuthenticated, security.permissions()::checkRequest)) {
            if (gate.check(session, command, request) instanceof Gate.Verdict.Answer(Reply reply)) {
                return reply;
            }
        }
        try {
            return command.handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        }
    }

    Command command(Request request) {
        return table.find(request).orElseThrow();
    }

    /// Creates the user `alice` again, with these rules.
    User alice(List<String> rules) {
        Session admin = new Session(0, true);
        security.users().delete(Bytes.of("alice"), admin);
        security.users().set(Bytes.of("alice"), rules, admin);
        return security.user(Bytes.of("alice")).orElseThrow();
    }

    Session connectAs(String user) {
        Session session = connect();
        security.actAs(session, Bytes.of(user));
        return session;
    }

    /// The permission gates, by the origin of a command.
    Map<String, Gate> gates() {
        PermissionGates gates = security.permissions();
        return Map.of("toplevel", gates::checkRequest, "exec", gates::checkQueued, "lua", gates::checkScript,
                "module", gates::checkModule);
    }

    Directive<?> setting(String name) {
        return security.directives().stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow();
    }

    void set(String name, String value) {
        setting(name).set(value);
    }

    @Override
    public List<Session> all() {
        return List.copyOf(sessions);
    }

    @Override
    public void disconnect(Session session, Session caller) {
        sessions.remove(session);
    }

    @Override
    public Bytes describe(Session session) {
        return Bytes.of("id=" + session.id());
    }

    @Override
    public boolean isInTransaction(Session session) {
        return inTransaction;
    }

    @Override
    public Set<Bytes> channels(Session session) {
        return channels.getOrDefault(session, Set.of());
    }

    @Override
    public Set<Bytes> channelPatterns(Session session) {
        return patterns.getOrDefault(session, Set.of());
    }

    @Override
    public Bytes read(String name) throws IOException {
        if (!files.containsKey(name)) {
            throw new IOException("No such file or directory");
        }
        return files.get(name);
    }

    @Override
    public void write(String name, Bytes content) {
        files.put(name, content);
    }
}
