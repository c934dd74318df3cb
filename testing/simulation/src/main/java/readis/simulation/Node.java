package readis.simulation;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.server.InMemoryServer;
import readis.server.Machine;
import readis.server.ServerInspector;
import readis.server.config.ConfigurationException;
import readis.server.process.ServerMode;
import readis.simulation.FaultyDisk.Failing;

/// A machine with a disk and a clock, which outlives the crashes of its server.
///
/// A crash can fall inside a round of the event loop. It copies what survives on the disk and closes the sockets. The dead
/// server then finishes its round on the old disk, where nothing that it does can be seen.
final class Node implements Machine {

    static final String CLIENT_IP = "192.0.2.200";
    private static final String USE_THE_AOF = "start with: --appendonly yes";

    final String name;
    final InetAddress address;
    final ServerMode mode;
    final Client console;
    final Monitor monitor;
    private final World world;
    private final List<String> settings;
    private final Watchdog watchdog = new Watchdog();
    private Optional<InMemoryServer> server = Optional.empty();
    private LosingDisk disk = new LosingDisk();
    private boolean isUp;
    private boolean isInRound;
    private Failing failing = Failing.NOTHING;
    private boolean hadFullDisk;
    private long clockSkew;
    private long extraNanos;
    private long diskLatency;
    private long stalledUntil;
    private long ioUntilFault;
    private Runnable fault = () -> { };

    Node(World world, String name, String ip, ServerMode mode, List<String> settings) {
        this.world = world;
        this.name = name;
        this.mode = mode;
        this.settings = settings;
        address = InetAddress.ofLiteral(ip);
        console = connect();
        monitor = new Monitor(world, this);
    }

    String ip() {
        return address.getHostAddress();
    }

    static String hostname(String name) {
        return name + ".test";
    }

    /// How other nodes address this one.
    String host() {
        return world.script.usesHostnames() ? hostname(name) : ip();
    }

    Client connect() {
        return new Client(world.servers.network().host(CLIENT_IP),
                new InetSocketAddress(address, isSentinel() ? 26_379 : 6379));
    }

    boolean isSentinel() {
        return mode == ServerMode.SENTINEL;
    }

    boolean isUp() {
        return isUp;
    }

    boolean isMaster() {
        return monitor.field("role").equals("master");
    }

    InMemoryServer server() {
        return server.orElseThrow();
    }

    ServerInspector inspector() {
        return server().inspector();
    }

    String report(String... command) {
        return Client.text(inspector().report(command));
    }

    /// Starts the server unless it is running.
    void start() {
        if (!isUp) {
            isUp = true;
            hadFullDisk = isDiskFull();
            stalledUntil = 0;
            monitor.isolation.starting();
            schedule(() -> world.servers.start(mode, ip(), disk, settings, this));
        }
    }

    /// In a power failure, a random prefix of each file's unsynced bytes survives.
    void stop(boolean losesPower) {
        if (isUp) {
            monitor.stopping(losesPower, isInRound);
            isUp = false;
            server().kill();
            disk = losesPower ? disk.crash(unsynced -> world.random.nextInt(unsynced + 1)) : disk.kill();
        }
    }

    /// What a power failure would leave of a file, at worst; empty if nothing.
    String durableFile(String name) {
        return disk.crash(_ -> 0).contents().getOrDefault(LosingDisk.root().resolve(name), Bytes.of("")).toLatin1();
    }

    @Override
    public void starting(InMemoryServer started) {
        server = Optional.of(started);
    }

    @Override
    public void schedule(Runnable round) {
        if (world.now() < stalledUntil) {
            return;
        }
        isInRound = true;
        watchdog.roundBegins();
        try {
            round.run();
        } catch (RuntimeException thrown) {
            failed(thrown);
        }
        if (server().isDown()) {
            stop(false);
        } else {
            monitor.roundEnded();
        }
        isInRound = false;
    }

    /// Like Redis, a server may exit when a full disk keeps it from saving what it must.
    private void failed(RuntimeException thrown) {
        if (thrown instanceof ConfigurationException rejected && world.now() == 0) {
            throw new RejectedSetting(rejected);
        } else if (isUp && hadFullDisk && thrown instanceof UnrecoverableException) {
            world.record(Run.Kind.REPLY, name, "exits: " + thrown.getMessage());
        } else if (isUp && thrown instanceof UnrecoverableException && thrown.getMessage().contains(USE_THE_AOF)) {
            restartWithAof();
            return;
        } else if (isUp) {
            world.violate("exception: %s threw %s".formatted(name, StackTraces.of(thrown)));
        }
        stop(false);
    }

    /// The start was refused, because the AOF that CONFIG SET had turned on has newer data. An operator follows the advice.
    private void restartWithAof() {
        world.record(Run.Kind.REPLY, name, "refuses to start without its AOF, and is started with appendonly yes");
        stop(false);
        Bytes file = disk.contents().getOrDefault(InMemoryServer.CONFIGURATION, Bytes.of(String.join("\n", settings)));
        disk.put(InMemoryServer.CONFIGURATION, Bytes.of(file + "\nappendonly yes\n").toArray());
        start();
    }

    /// Runs `action` right after this many more changes to the disk or writes to a socket.
    void afterIo(long operations, Runnable action) {
        dropFault();
        ioUntilFault = operations;
        fault = action;
    }

    private void dropFault() {
        if (ioUntilFault > 0) {
            world.record(Run.Kind.REPLY, name,
                    Tally.MISSED + name + " performed too few I/O operations to trigger the fault");
        }
        ioUntilFault = 0;
    }

    void didIo() {
        if (isUp && --ioUntilFault == 0) {
            fault.run();
        }
    }

    /// The time that an fsync blocks the event loop passes after the round.
    void didSync() {
        if (!server().isInBackground()) {
            stalledUntil = Math.max(stalledUntil, world.now()) + diskLatency;
        }
        didIo();
    }

    @Override
    public Disk mount(LosingDisk files) {
        return new FaultyDisk(files, this);
    }

    void fillDisk(Failing operations) {
        failing = operations;
        hadFullDisk = true;
    }

    Failing failing() {
        return failing;
    }

    boolean isDiskFull() {
        return failing != Failing.NOTHING;
    }

    /// Whether the disk has been full since the server started.
    boolean hadFullDisk() {
        return hadFullDisk;
    }

    void slowDisk(long millis) {
        diskLatency = millis;
    }

    @Override
    public long diskLatency() {
        return diskLatency;
    }

    void skewClock(long millis) {
        clockSkew += millis;
        world.skewed(millis);
    }

    @Override
    public long clockSkew() {
        return clockSkew;
    }

    /// Ends an endless script as an operator would. The jump in time makes it busy, and a busy script obeys SHUTDOWN NOSAVE.
    @Override
    public long extraNanos() {
        if (watchdog.isRoundEndless() && extraNanos == 0) {
            world.violate("endless: %s has run one command for %s s of real time, probably a Lua script that never ends"
                    .formatted(name, Watchdog.LIMIT.toSeconds()));
            extraNanos = Duration.ofDays(365).toNanos();
            inspector().report("SHUTDOWN", "NOSAVE", "NOW");
        }
        return extraNanos;
    }

    /// Ends all faults except clock skew, because correcting a clock would be another jump.
    void heal() {
        failing = Failing.NOTHING;
        diskLatency = 0;
        stalledUntil = 0;
        dropFault();
        server().pause(false);
        start();
    }
}
