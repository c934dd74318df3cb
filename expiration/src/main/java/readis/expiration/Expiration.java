package readis.expiration;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;
import readis.storage.Database;
import readis.storage.Keyspace;

/// The room of mortality: times to live, and how many keys have died of them.
public final class Expiration implements Subsystem {

    private final Keyspace keyspace;
    private final InstantSource clock;
    private final ActiveExpiry activeExpiry;
    private final Consumer<Runnable> monitor;
    private boolean isSuspended;
    private long forgottenKeys;
    private long forgottenFields;

    /// The commands on times to live of `keyspace`, by `clock`, and the search for the dead.
    ///
    /// @param stopwatch a time that goes on while something runs, in ns
    /// @param ticksPerSecond how often [#tick()] is called (`hz`)
    public Expiration(Keyspace keyspace, InstantSource clock, LongSupplier stopwatch, LongSupplier ticksPerSecond) {
        this(keyspace, clock, stopwatch, ticksPerSecond, Runnable::run);
    }

    /// The same for a server that monitors latency.
    ///
    /// @param monitor runs each tick's cycle of active expiry, and measures it
    public Expiration(Keyspace keyspace, InstantSource clock, LongSupplier stopwatch, LongSupplier ticksPerSecond,
            Consumer<Runnable> monitor) {
        this.monitor = monitor;
        this.keyspace = keyspace;
        this.clock = clock;
        this.activeExpiry = new ActiveExpiry(keyspace, clock::millis, stopwatch, ticksPerSecond);
    }

    @Override
    public List<Command> commands() {
        return Stream.of(new ExpirationCommands(keyspace, clock).rows(), new FieldExpirationCommands(keyspace, clock).rows())
                .flatMap(List::stream).toList();
    }

    @Override
    public List<Directive<?>> directives() {
        return List.of(activeExpiry.effort());
    }

    /// Looks for dead keys.
    @Override
    public void tick() {
        if (!isSuspended) {
            monitor.accept(activeExpiry::slow);
        }
    }

    /// Looks for more of them, when the tick could not finish.
    @Override
    public void beforeSleep() {
        if (!isSuspended) {
            activeExpiry.fast();
        }
    }

    /// Lets dead keys lie until somebody touches them, or no longer (DEBUG SET-ACTIVE-EXPIRE).
    public void activate(boolean wanted) {
        activeExpiry.activate(wanted);
    }

    /// Suspends active expiry until [#deleteAllExpired]. It samples, so it would not delete in the order of the deadlines.
    public void suspend() {
        isSuspended = true;
    }

    /// Deletes all expired keys and fields at once, however long that takes: for a clock that a test has put forward.
    public void deleteAllExpired() {
        isSuspended = false;
        new FullExpiry(keyspace).run();
    }

    @Override
    public void resetFigures() {
        forgottenKeys = keyspace.deaths();
        forgottenFields = keyspace.partDeaths();
        activeExpiry.forgetFigures();
    }

    @Override
    public void report(InfoPage page) {
        if (!page.wants("Stats") && !page.wants("Keyspace")) {
            return;
        }
        page.add("Stats", "expired_subkeys", keyspace.partDeaths() - forgottenFields);
        page.add("Stats", "expired_keys", keyspace.deaths() - forgottenKeys);
        page.add("Stats", "expired_stale_perc", InfoPage.decimals(activeExpiry.stalePercent(), 2));
        page.add("Stats", "expired_time_cap_reached_count", activeExpiry.timesCapped());
        page.add("Stats", "expire_cycle_cpu_milliseconds", activeExpiry.millisSpent());
        page.open("Keyspace");
        for (Database database : keyspace.databases()) {
            if (database.size() > 0) {
                String figures = "keys=" + database.size() + ",expires=" + database.volatileSize()
                        + ",avg_ttl=" + activeExpiry.averageLife(database);
                int partDeadlines = database.partDeadlines().size();
                page.add("Keyspace", "db" + database.index(),
                        partDeadlines == 0 ? figures : figures + ",subexpiry=" + partDeadlines);
            }
        }
    }
}
