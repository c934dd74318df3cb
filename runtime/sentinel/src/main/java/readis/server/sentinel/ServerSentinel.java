package readis.server.sentinel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;
import readis.pubsub.PubSub;
import readis.sentinel.Sentinel;
import readis.sentinel.SentinelAction;
import readis.sentinel.SentinelEnvironment;
import readis.sentinel.SentinelEvent;
import readis.server.config.Configuration;
import readis.server.config.ConfigurationException;
import readis.server.config.ServerSettings;
import readis.server.network.AddressText;
import readis.server.network.PeerNetwork;
import readis.server.network.ServerConnection;
import readis.server.process.Log;
import readis.server.process.LoopClock;

/// Performs the actions of a [Sentinel] with connections, the configuration file and scripts, and reports the results.
///
/// Owned by the command thread.
public final class ServerSentinel implements SentinelEnvironment, Subsystem, Configuration.Statements {

    private static final Log LOG = Log.of(ServerSentinel.class);
    private static final String DEFAULT_HZ = "10";
    private static final int CRASHED = 99;
    private static final String NOT_SERVED = "no-touch";
    /// The ordinary commands that a sentinel also serves (Redis: `CMD_SENTINEL`).
    private static final Set<String> SERVED = Set.of("acl", "auth", "client", "command", "hello", "info", "ping",
            "psubscribe", "punsubscribe", "shutdown", "subscribe", "unsubscribe");

    private final PeerNetwork network;
    private final LoopClock clock;
    private final ServerSettings settings;
    private final PubSub messages;
    private final Supplier<Configuration> configuration;
    private final RandomGenerator random;
    private final Sentinel module;
    private final SentinelScripts scripts = new SentinelScripts(this::handle);
    private final Map<Long, ServerConnection> connections = new HashMap<>();

    public ServerSentinel(LoopClock clock, ServerSettings settings, PubSub messages, Supplier<Configuration> configuration,
            RandomGenerator random, PeerNetwork network) {
        this.network = network;
        this.clock = clock;
        this.settings = settings;
        this.messages = messages;
        this.configuration = configuration;
        this.random = random;
        module = new Sentinel(this, clock, random, this::perform);
        settings.port().set("26379");
        settings.protectedMode().set("no");
    }

    /// Returns `all` for an ordinary server, and the sentinel's reduced command set otherwise.
    public static List<Command> commands(Optional<ServerSentinel> sentinel, List<Command> all) {
        return sentinel.map(joined -> joined.commandsAmong(all)).orElse(all);
    }

    private List<Command> commandsAmong(List<Command> all) {
        List<Command> served = new ArrayList<>();
        all.stream().filter(command -> SERVED.contains(command.name()))
                .map(command -> command.isContainer() ? command.without(NOT_SERVED) : command).forEach(served::add);
        served.addAll(module.commands());
        return served;
    }

    @Override
    public List<Directive<?>> directives() {
        return module.directives();
    }

    @Override
    public void report(InfoPage page) {
        module.report(page);
    }

    @Override
    public String word() {
        return "sentinel";
    }

    @Override
    public int rank(List<String> words) {
        return module.rank(words.getFirst());
    }

    @Override
    public void apply(List<String> words) {
        module.configure(words);
    }

    /// Starts monitoring. There is no data to be saved.
    public void begin() {
        directive("save").set("");
        handle(new SentinelEvent.Started());
    }

    private void handle(SentinelEvent event) {
        clock.refresh();
        module.handle(event);
    }

    /// Randomizes the tick rate. Sentinels that started together would otherwise stay in step and keep splitting the vote.
    @Override
    public void tick() {
        settings.ticksPerSecond().set(String.valueOf(Integer.parseInt(DEFAULT_HZ) + random.nextInt(10)));
        scripts.collect();
        module.tick();
    }

    @Override
    public void beforeSleep() {
        module.beforeSleep();
    }

    private void perform(SentinelAction action) {
        switch (action) {
            case SentinelAction.Connect(long number, String ip, int port) -> connect(number, ip, port);
            case SentinelAction.Send(long number, Request request) ->
                    Optional.ofNullable(connections.get(number)).ifPresent(connection -> connection.send(request));
            case SentinelAction.Close(long number) ->
                    Optional.ofNullable(connections.remove(number)).ifPresent(ServerConnection::disconnect);
            case SentinelAction.Publish(String channel, String message) ->
                    messages.publish(Bytes.of(channel), Bytes.of(message));
            case SentinelAction.Log(SentinelAction.Level level, String text) ->
                    LOG.write(Log.Level.valueOf(level.name()), text);
            case SentinelAction.RunScript script -> scripts.run(script, folder());
            case SentinelAction.KillScript(long job) -> scripts.kill(job);
            case SentinelAction.Crash() -> Runtime.getRuntime().halt(CRASHED);
        }
    }

    private void connect(long number, String ip, int port) {
        try {
            connections.put(number, network.connect(ip, port, new LinkListener(number)));
        } catch (IOException unreachable) {
            handle(new SentinelEvent.Closed(number));
        }
    }

    /// Turns the activity of one outgoing connection into events.
    private final class LinkListener implements ServerConnection.Listener {

        private final long number;

        LinkListener(long number) {
            this.number = number;
        }

        @Override
        public void connected(String localAddress) {
            network.checkAnnounced(module.announcedIp(), localAddress);
            handle(new SentinelEvent.Connected(number, localAddress));
        }

        @Override
        public void received(ByteBuffer bytes) {
            handle(new SentinelEvent.Received(number, bytes));
        }

        @Override
        public void lost(String reason) {
            connections.remove(number);
            handle(new SentinelEvent.Closed(number));
        }
    }

    /// The lookup blocks the event loop, as it does in Redis.
    @Override
    public Optional<String> resolve(String host, boolean mayBeName) {
        return (mayBeName ? network.resolve(host) : AddressText.literal(host)).map(AddressText::host);
    }

    @Override
    public boolean save() {
        Directive<Long> ticks = settings.ticksPerSecond();
        String current = ticks.text();
        ticks.set(DEFAULT_HZ);
        try {
            configuration.get().rewrite();
            return true;
        } catch (ConfigurationException refused) {
            LOG.warning("{}", refused.getMessage());
            return false;
        } finally {
            ticks.set(current);
        }
    }

    @Override
    public int port() {
        return Math.toIntExact(settings.replicationPort());
    }

    @Override
    public String password() {
        return directive("requirepass").text();
    }

    @Override
    public String logLevel() {
        return directive("loglevel").text();
    }

    @Override
    public void setLogLevel(String word) {
        directive("loglevel").set(word);
    }

    private Directive<?> directive(String name) {
        return configuration.get().directives().stream().filter(found -> found.name().equals(name)).findFirst()
                .orElseThrow();
    }

    @Override
    public boolean isExecutable(String file) {
        try {
            return Files.isExecutable(folder().resolve(file));
        } catch (InvalidPathException invalid) {
            return false;
        }
    }

    private Path folder() {
        return Path.of(directive("dir").text()).toAbsolutePath();
    }
}
