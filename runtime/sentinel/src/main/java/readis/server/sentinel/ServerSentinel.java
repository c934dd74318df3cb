package readis.server.sentinel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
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

/// Does what a [Sentinel] wants, with sockets, a file and scripts, and tells it what comes of it.
///
/// Owned by the command thread.
public final class ServerSentinel implements SentinelEnvironment, Subsystem, Configuration.Statements {

    private static final Log LOG = Log.of(ServerSentinel.class);
    private static final String USUAL_TICKS = "10";
    private static final int CRASHED = 99;
    private static final String NOT_SERVED = "no-touch";
    /// What a sentinel has in common with every server (Redis: `CMD_SENTINEL`).
    private static final Set<String> SERVED = Set.of("acl", "auth", "client", "command", "hello", "info", "ping",
            "psubscribe", "punsubscribe", "shutdown", "subscribe", "unsubscribe");

    private final PeerNetwork network;
    private final LoopClock clock;
    private final ServerSettings settings;
    private final PubSub messages;
    private final Supplier<Configuration> configuration;
    private final RandomGenerator random;
    private final Sentinel module;
    private final SentinelScripts scripts = new SentinelScripts(this::happen);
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

    /// The commands of a server: fewer, and others, when it is a sentinel.
    ///
    /// @param all what an ordinary server has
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
        happen(new SentinelEvent.Started());
    }

    private void happen(SentinelEvent event) {
        clock.refresh();
        module.happen(event);
    }

    /// Sentinels that started together would ask for votes together, again and again. So each ticks at its own, changing
    /// pace.
    @Override
    public void tick() {
        settings.ticksPerSecond().set(String.valueOf(Integer.parseInt(USUAL_TICKS) + random.nextInt(10)));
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
            case SentinelAction.Send(long number, var request) ->
                    Optional.ofNullable(connections.get(number)).ifPresent(connection -> connection.send(request));
            case SentinelAction.Close(long number) ->
                    Optional.ofNullable(connections.remove(number)).ifPresent(ServerConnection::disconnect);
            case SentinelAction.Publish(String channel, String message) ->
                    messages.publish(Bytes.of(channel), Bytes.of(message));
            case SentinelAction.Log(var level, String text) -> LOG.write(Log.Level.valueOf(level.name()), text);
            case SentinelAction.RunScript script -> scripts.run(script, folder());
            case SentinelAction.KillScript(long job) -> scripts.kill(job);
            case SentinelAction.Crash() -> Runtime.getRuntime().halt(CRASHED);
        }
    }

    private void connect(long number, String ip, int port) {
        try {
            connections.put(number, network.connect(ip, port, new Watched(number)));
        } catch (IOException impossible) {
            happen(new SentinelEvent.Closed(number));
        }
    }

    /// A server to which this sentinel is connected.
    private final class Watched implements ServerConnection.Listener {

        private final long number;

        Watched(long number) {
            this.number = number;
        }

        @Override
        public void connected(String localAddress) {
            happen(new SentinelEvent.Connected(number, localAddress));
        }

        @Override
        public void received(ByteBuffer bytes) {
            happen(new SentinelEvent.Received(number, bytes));
        }

        @Override
        public void lost(String reason) {
            connections.remove(number);
            happen(new SentinelEvent.Closed(number));
        }
    }

    /// A name is looked up while everybody waits, as with Redis.
    @Override
    public Optional<String> resolve(String host, boolean mayBeName) {
        return (mayBeName ? network.resolve(host) : AddressText.literal(host)).map(AddressText::host);
    }

    @Override
    public boolean save() {
        Directive<Long> ticks = settings.ticksPerSecond();
        String pace = ticks.text();
        ticks.set(USUAL_TICKS);
        try {
            configuration.get().rewrite();
            return true;
        } catch (ConfigurationException refused) {
            LOG.warning("{}", refused.getMessage());
            return false;
        } finally {
            ticks.set(pace);
        }
    }

    @Override
    public int port() {
        return Math.toIntExact(settings.port().value());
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
        return Files.isExecutable(folder().resolve(file));
    }

    private Path folder() {
        return Path.of(directive("dir").text()).toAbsolutePath();
    }
}
