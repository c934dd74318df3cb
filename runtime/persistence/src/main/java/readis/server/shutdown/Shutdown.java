package readis.server.shutdown;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.replication.Replication;
import readis.server.client.ClientPause;
import readis.server.client.ClientUnblocker;
import readis.server.persistence.ServerPersistence;
import readis.server.process.Log;
import readis.server.process.ParentProcess;
import readis.server.process.Signals;
import readis.storage.BlockedClients;

/// Ends the server, by SHUTDOWN or by a signal: saves what is to be saved, and goes on if it cannot (Redis:
/// `prepareForShutdown`).
///
/// Replicas get a [moment][ReplicaGrace] for what they lack, unless NOW says otherwise; clients that have sent SHUTDOWN wait
/// with them.
///
/// FORCE says that the data may be lost. Without it a full disk does not end the server, whose memory then is the only
/// place of the data.
///
/// Owned by the command thread.
public final class Shutdown implements Subsystem {

    private static final Log LOG = Log.of(Shutdown.class);

    /// How it is to end.
    enum Option {
        SAVE, NOSAVE, NOW, FORCE;

        /// The option that `word` spells, in any case.
        static Optional<Option> named(String word) {
            return Arrays.stream(values()).filter(option -> option.name().equalsIgnoreCase(word)).findFirst();
        }
    }

    private final ServerPersistence persistence;
    private final Replication replication;
    private final ReplicaGrace grace;
    private final ClientUnblocker unblocker;
    private final BlockedClients blocked;
    private final Supplier<Optional<Reply.Error>> busy;
    private final Directive<Set<Option>> onInterrupt = options("shutdown-on-sigint");
    private final Directive<Set<Option>> onTermination = options("shutdown-on-sigterm");
    private final List<Session> waiting = new ArrayList<>();
    private Set<Option> wanted = Set.of();
    private boolean stopping;
    private volatile boolean isStopRequested;

    /// @param blocked where clients wait whose SHUTDOWN waits for replicas
    /// @param busy the error that clients get while a script takes too long
    public Shutdown(ServerPersistence persistence, Replication replication, ClientPause pause, InstantSource clock,
            BlockedClients blocked, ClientUnblocker unblocker, Supplier<Optional<Reply.Error>> busy) {
        this.persistence = persistence;
        this.replication = replication;
        this.grace = new ReplicaGrace(replication.replicas(), pause, clock);
        this.unblocker = unblocker;
        this.blocked = blocked;
        this.busy = busy;
    }

    @Override
    public List<Command> commands() {
        return List.of(new ShutdownCommand(this, blocked, busy).row());
    }

    /// `default`, or how the server is to end when that signal comes.
    private static Directive<Set<Option>> options(String name) {
        return Directive.words(name, EnumSet.noneOf(Option.class), (text, _) -> read(text), Shutdown::written);
    }

    private static Set<Option> read(String text) {
        Set<Option> options = EnumSet.noneOf(Option.class);
        for (String word : text.split(" ", -1)) {
            if (!word.equalsIgnoreCase("default")) {
                options.add(Option.named(word).orElseThrow(() -> new IllegalArgumentException(
                        "argument(s) must be one of the following: default, save, nosave, now, force")));
            }
        }
        if (contradicts(options)) {
            throw new IllegalArgumentException("shutdown options SAVE and NOSAVE can't be used simultaneously");
        }
        return options;
    }

    /// Whether `options` cannot be had together.
    static boolean contradicts(Set<Option> options) {
        return options.contains(Option.SAVE) && options.contains(Option.NOSAVE);
    }

    private static String written(Set<Option> options) {
        return options.isEmpty() ? "default"
                : options.stream().map(option -> option.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(" "));
    }

    @Override
    public List<Directive<?>> directives() {
        return List.of(onInterrupt, onTermination, grace.seconds());
    }

    /// Whether the server ends once the running command is over.
    public boolean isStopping() {
        return stopping;
    }

    /// Ends the server after this round, even if it cannot save. May be called from any thread.
    public void requestStop() {
        isStopRequested = true;
    }

    /// True after SHUTDOWN, a signal or [#requestStop].
    public boolean isEnding() {
        return stopping || isStopRequested;
    }

    /// Ends the server, as the settings say for that signal. A user who sends a second SIGINT does not want to wait.
    public void on(Signals.Kind signal) {
        if (stopping) {
            return; // A signal waits while a script runs. After SHUTDOWN NOSAVE it must not save half of that script.
        }
        if (!grace.isOn()) {
            begin((signal == Signals.Kind.INT ? onInterrupt : onTermination).value());
        } else if (signal == Signals.Kind.INT) {
            endGrace();
        }
    }

    /// Adds `millis` to the end of the wait for replicas, when a test has set the clock back.
    public void shiftDeadline(long millis) {
        grace.shiftEnd(millis);
    }

    /// Whether the server waits for replicas before it ends.
    boolean isWaiting() {
        return grace.isOn();
    }

    /// Ends the server once the running command is over, or once the replicas have everything. False when it has to go on,
    /// since something could not be saved; the log says what.
    boolean begin(Set<Option> options) {
        LOG.notice("User requested shutdown...");
        if (!options.contains(Option.NOW) && grace.isNeeded()) {
            wanted = options;
            grace.begin();
            return true;
        }
        return finish(options);
    }

    /// This client gets an error if the shutdown is aborted.
    void add(Session session) {
        waiting.add(session);
    }

    /// The server goes on, and clients may write again.
    void abort() {
        LOG.notice("Shutdown manually aborted.");
        goOn();
    }

    private void goOn() {
        grace.end();
        List<Session> clients = List.copyOf(waiting);
        waiting.clear();
        clients.forEach(session -> unblocker.serve(session, ShutdownCommand.FAILED));
    }

    @Override
    public void tick() {
        if (grace.isOn() && grace.isOver()) {
            endGrace();
        }
    }

    private void endGrace() {
        if (!finish(wanted)) {
            goOn();
        }
    }

    @Override
    public void forget(Session session) {
        waiting.remove(session);
    }

    @Override
    public void report(InfoPage page) {
        if (grace.isOn()) {
            page.add("Server", "shutdown_in_milliseconds", grace.left());
        }
    }

    private boolean finish(Set<Option> options) {
        grace.report();
        boolean forced = options.contains(Option.FORCE);
        if (persistence.isWritingFirstAof() && !permits(forced, "Writing initial AOF")
                || wantsToSave(options) && !save() && !permits(forced, "Error trying to save the DB")) {
            LOG.warning("Errors trying to shut down the server. Check the logs for more information.");
            ParentProcess.reportFailedShutdown(persistence.path());
            return false;
        }
        stopping = true;
        replication.disconnectForExit(); // The rest of this round may still read from the master.
        return true;
    }

    /// What has been read only half is never saved.
    private boolean wantsToSave(Set<Option> options) {
        return options.contains(Option.SAVE) && !persistence.loader().isLoading()
                || persistence.savesAtShutdown() && !options.contains(Option.NOSAVE);
    }

    private boolean save() {
        LOG.notice("Saving the final RDB snapshot before exiting.");
        return persistence.save();
    }

    private static boolean permits(boolean forced, String problem) {
        LOG.warning(forced ? "{}. Exit anyway." : "{}, can't exit.", problem);
        return forced;
    }
}
