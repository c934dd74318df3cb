package readis.server.info;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.RandomId;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;
import readis.server.client.Clients;
import readis.server.config.Configuration;
import readis.server.config.ServerSettings;
import readis.server.process.ServerMode;
import readis.server.process.Version;
import readis.server.statistics.Statistics;

/// The INFO fields for the process, its clients and its traffic.
public final class ServerReport implements Subsystem {

    private static final long MS_PER_SECOND = 1000;
    private static final int ACCESS_CLOCK_MASK = (1 << 24) - 1;

    private final Statistics statistics;
    private final Clients clients;
    private final InstantSource clock;
    private final ServerSettings settings;
    private final Supplier<Configuration> configuration;
    private final Supplier<ServerMode> mode;
    private final String runId;
    private final long startedAt;
    private final ProcessMetrics process;

    public ServerReport(Statistics statistics, ServerSettings settings, Clients clients, InstantSource clock,
            RandomGenerator random, Supplier<Configuration> configuration,
            Supplier<ServerMode> mode, ProcessMetrics process) {
        this.process = process;
        this.mode = mode;
        this.statistics = statistics;
        this.clients = clients;
        this.settings = settings;
        this.configuration = configuration;
        this.clock = clock;
        this.startedAt = clock.millis();
        this.runId = RandomId.draw(random);
    }

    @Override
    public List<Directive<?>> directives() {
        return Stream.of(settings.directives(), statistics.directives())
                .<Directive<?>>flatMap(List::stream).toList();
    }

    @Override
    public void tick() {
        statistics.sample(clock.millis());
        clients.turn(clock.millis());
    }

    @Override
    public void resetFigures() {
        statistics.reset();
    }

    @Override
    public void report(InfoPage page) {
        if (page.wants("Server")) {
            reportVersion(page);
            reportProcess(page);
            reportListeners(page);
        }
        if (page.wants("Clients")) {
            page.add("Clients", "connected_clients", clients.countServed());
            page.add("Clients", "maxclients", settings.maxClients().value());
            page.add("Clients", "client_recent_max_input_buffer", clients.inputPeak());
            page.add("Clients", "client_recent_max_output_buffer", clients.outputPeak());
        }
        statistics.report(page);
    }

    private void reportVersion(InfoPage page) {
        page.add("Server", "redis_version", Version.REDIS);
        page.add("Server", "readis_version", Version.READIS);
        page.add("Server", "redis_mode", mode.get());
        page.add("Server", "os", process.platform().os());
        page.add("Server", "arch_bits", System.getProperty("sun.arch.data.model"));
        page.add("Server", "java_version", process.platform().javaVersion());
        page.add("Server", "monotonic_clock", "Java System.nanoTime");
        page.add("Server", "multiplexing_api", process.platform().multiplexing());
    }

    private void reportProcess(InfoPage page) {
        long uptime = (clock.millis() - startedAt) / MS_PER_SECOND;
        page.add("Server", "process_id", process.pid());
        page.add("Server", "process_supervised", "no");
        page.add("Server", "run_id", runId);
        page.add("Server", "tcp_port", settings.mainPort());
        page.add("Server", "server_time_usec", clock.millis() * MS_PER_SECOND);
        page.add("Server", "uptime_in_seconds", uptime);
        page.add("Server", "uptime_in_days", uptime / 86_400);
        page.add("Server", "hz", settings.ticksPerSecond().value());
        page.add("Server", "configured_hz", settings.ticksPerSecond().value());
        page.add("Server", "lru_clock", clock.millis() / MS_PER_SECOND & ACCESS_CLOCK_MASK);
        page.add("Server", "executable", process.platform().executable());
        page.add("Server", "config_file", configuration.get().file().map(Path::toString).orElse(""));
        page.add("Server", "io_threads_active", 0);
    }

    private void reportListeners(InfoPage page) {
        String addresses = Arrays.stream(settings.bind().value().split(" ")).map(address -> ",bind=" + address)
                .collect(Collectors.joining());
        if (settings.port().value() != 0) {
            page.add("Server", "listener0", "name=tcp" + addresses + ",port=" + settings.port().value());
        }
        if (!settings.unixSocket().value().isEmpty()) {
            page.add("Server", "listener1", "name=unix,bind=" + settings.unixSocket().value());
        }
        if (settings.tls().port().value() != 0) {
            page.add("Server", "listener2", "name=tls" + addresses + ",port=" + settings.tls().port().value());
        }
    }
}
