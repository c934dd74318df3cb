package readis.server.modules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Value;
import readis.storage.Wait;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// A module that records its callbacks, and lets a test use its context.
public final class ProbeModule implements LoadableModule {

    static final Session.Attachment<List<String>> ATTACHMENT = new Session.Attachment<>(() -> new ArrayList<>());

    /// The instance that the server has loaded last.
    static final AtomicReference<ProbeModule> LATEST = new AtomicReference<>();

    final List<String> calls = new ArrayList<>();
    ModuleContext context;
    long bytes;
    List<Request> saved = List.of();
    Runnable onUnload = () -> calls.add("unload");

    @Override
    public ModuleIdentity identity() {
        return new ModuleIdentity("probe", 7, API_VERSION);
    }

    @Override
    public List<Directive<?>> directives() {
        return List.of(Directive.text("probe.colour", ""));
    }

    @Override
    public void load(ModuleContext server, List<Bytes> arguments) {
        context = server;
        server.observe(event -> calls.add("event " + event.key()));
        LATEST.set(this);
    }

    /// `PROBE.WAIT` blocks for a second.
    @Override
    public List<Command> commands() {
        return List.of(Command.named("probe.wait").runs((client, request) -> context.keyspace().blockedClients()
                .park(client, request, new Wait(0, List.of(), Value.class, context.clock().millis() + 1000), Reply.NULL)));
    }

    @Override
    public Optional<Reply> timeoutReply(Session client) {
        return Optional.of(Reply.simple("too late"));
    }

    @Override
    public void report(InfoPage page) {
        page.add("", "bytes", bytes).add("details", "version", 7);
    }

    @Override
    public long memoryUsage() {
        return bytes;
    }

    @Override
    public long memoryUsage(Database database) {
        return database.index() == 1 ? bytes : 0;
    }

    @Override
    public List<Request> saved() {
        return saved;
    }

    @Override
    public void tick() {
        calls.add("tick");
    }

    @Override
    public void beforeSleep() {
        calls.add("beforeSleep");
    }

    @Override
    public void resetFigures() {
        calls.add("resetFigures");
    }

    @Override
    public void forget(Session session) {
        calls.add("forget");
    }

    @Override
    public void clear() {
        calls.add("clear");
    }

    @Override
    public void received(Bytes message) {
        calls.add("received " + message);
    }

    @Override
    public void unload() {
        onUnload.run();
    }
}
