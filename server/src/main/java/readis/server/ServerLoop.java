package readis.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import readis.persistence.UnrecoverableException;
import readis.server.admin.AdminServer;
import readis.server.admin.AdminServices;
import readis.server.network.ClientConnections;
import readis.server.network.ClientServices;
import readis.server.network.EventLoop;
import readis.server.network.ListeningSockets;
import readis.server.network.OpenFilesLimit;
import readis.server.process.BackgroundThread;
import readis.server.process.CommandThreadQueue;
import readis.server.process.Log;
import readis.server.process.MemoryReserve;
import readis.server.process.Signals;
import readis.server.shutdown.Shutdown;
import readis.server.statistics.EventLoopStatistics;
import readis.server.statistics.Statistics;

/// The one thread of a server, from its start to its end: it goes round and round, and each round serves the sockets that
/// are ready, does what else is due, and sends the replies (Redis: `main`, `aeMain`).
///
/// Since only this thread runs commands, no command ever sees another one half done, and the subsystems need no lock. The
/// price: what takes long holds up all clients.
public final class ServerLoop implements Runnable {

    private static final Log LOG = Log.of(ServerLoop.class);
    private static final long LAST_REPLIES = TimeUnit.SECONDS.toNanos(1);

    private final Server server;
    private final Housekeeping housekeeping;
    private final Shutdown shutdown;
    private final Statistics statistics;
    private final EventLoopStatistics rounds;
    private final EventLoop loop;
    private final ClientConnections connections;
    private final ListeningSockets sockets;
    private final BackgroundThread background;
    private final Signals signals;
    private final CommandThreadQueue adminQueue;
    private final CommandThreadQueue errands;
    private final Optional<AdminServer> admin;
    private final MemoryReserve memoryReserve = new MemoryReserve();
    private final long lastReplies;
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean stopRequested;

    /// Listens where the settings of `server` say; port 0 lets the system choose one.
    ///
    /// @throws IOException when an address cannot be had
    public ServerLoop(Server server) throws IOException {
        this(server, server.clientServices(), LAST_REPLIES);
    }

    /// @param lastReplies how long the end waits for clients to fetch their replies, in ns
    ServerLoop(Server server, long lastReplies) throws IOException {
        this(server, server.clientServices(), lastReplies);
    }

    /// @param services what the clients of this loop meet
    ServerLoop(Server server, ClientServices services, long lastReplies) throws IOException {
        this.server = server;
        this.lastReplies = lastReplies;
        housekeeping = server.housekeeping();
        shutdown = server.shutdown();
        statistics = services.statistics();
        rounds = statistics.loop();
        loop = new EventLoop();
        connections = new ClientConnections(loop, services);
        background = new BackgroundThread(loop::wakeup);
        signals = new Signals(loop::wakeup);
        adminQueue = new CommandThreadQueue(loop::wakeup);
        errands = new CommandThreadQueue(loop::wakeup);
        server.files().worksIn(background);
        server.replication().connectsThrough(loop);
        server.cluster().connectsThrough(loop);
        server.eventsWhileBlocked().servedBy(this::serveWhileBlocked);
        try {
            OpenFilesLimit.bound(server.settings().maxClients());
            sockets = ListeningSockets.open(server.settings(), server.files().path(), loop, connections);
            admin = AdminServer.open(new AdminServices(services, server.security(), adminQueue));
        } catch (IOException impossible) {
            background.close();
            loop.close();
            throw impossible;
        }
    }

    /// The port that the server listens on.
    public int port() {
        return sockets.port();
    }

    /// What the system asks of the process.
    Signals signals() {
        return signals;
    }

    /// Serves until SHUTDOWN, a signal or [#stop]; then closes all sockets.
    ///
    /// @throws UnrecoverableException when it must end at once, without a reply to any client
    /// @throws OutOfMemoryError likewise; the command that was running leaves nothing in the AOF
    @Override
    public void run() {
        try {
            serve();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        } catch (UnrecoverableException end) {
            closeAll();
            throw end;
        } catch (OutOfMemoryError end) {
            memoryReserve.release();
            server.files().flushAtOnce();
            closeAll();
            throw end;
        } finally {
            finish();
        }
    }

    private void finish() {
        admin.ifPresent(AdminServer::close);
        try {
            background.close();
        } finally {
            finished.countDown();
        }
    }

    /// Asks the loop to end, from any thread, and waits until it has. It ends in any case, even if it cannot save.
    public void stop() throws InterruptedException {
        stopRequested = true;
        loop.wakeup();
        finished.await();
    }

    /// Lets the command thread run `errand`, before the replies of that round are sent. To be called from any thread; after
    /// the end of the loop nothing runs any more.
    void execute(Runnable errand) {
        errands.add(errand);
    }

    private void serve() throws IOException {
        server.sentinel().ifPresentOrElse(sentinel -> sentinel.begin(loop), this::load);
        long nextTick = System.nanoTime() + tickLength();
        while (!stopRequested && !shutdown.isStopping()) {
            loop.await(patience(nextTick - System.nanoTime()));
            rounds.begin(statistics.commandsProcessed);
            if (nextTick - System.nanoTime() <= 0) {
                housekeeping.tick();
                rounds.ticked();
                nextTick = System.nanoTime() + tickLength();
            }
            loop.serveReady();
            finishRound();
            rounds.end(statistics.commandsProcessed);
            if (signals.isPending()) {
                shutdown.on(signals.take());
            }
        }
        end();
    }

    private void load() {
        server.cluster().begin();
        boolean isReplica = server.replication().module().condition().startsAsReplica()
                || server.cluster().module().isReplica();
        server.files().start(isReplica, this::begin);
    }

    private long tickLength() {
        return TimeUnit.SECONDS.toNanos(1) / server.settings().ticksPerSecond().value();
    }

    /// How long the loop may wait for sockets, in ms, when the next tick is due in so many ns.
    private long patience(long untilTick) {
        boolean isBusy = untilTick <= 0 || connections.hasWork() || adminQueue.hasWork() || errands.hasWork()
                || housekeeping.hasWork();
        return isBusy ? 0 : Math.max(1, housekeeping.untilNextTimeout(1 + TimeUnit.NANOSECONDS.toMillis(untilTick)));
    }

    /// What is to be done beside what the sockets bring. Commands run until [Housekeeping#beforeSleep], which makes sure of
    /// what they did; only then replies are sent.
    private void finishRound() {
        background.deliver();
        errands.run();
        server.files().loader().goOn();
        housekeeping.resumeClients();
        adminQueue.run();
        connections.runKept();
        rounds.beginToWrite();
        housekeeping.beforeSleep();
        rounds.written();
        server.replication().module().flush();
        server.cluster().module().flush();
        connections.sendReplies();
    }

    /// Serves, in the middle of a script that takes long, the clients that are ready; not the one whose script it is. True
    /// when the loop must end.
    private boolean serveWhileBlocked() {
        loop.serveNested();
        adminQueue.run();
        server.files().flush();
        server.cluster().module().flush();
        connections.sendReplies();
        return stopRequested || shutdown.isStopping();
    }

    /// All files have been read.
    private void begin() {
        server.cluster().dataLoaded();
        if (sockets.areOnNetwork()) {
            LOG.notice("Ready to accept connections tcp");
        }
        if (!server.settings().unixSocket().value().isEmpty()) {
            LOG.notice("Ready to accept connections unix");
        }
        server.replication().begin();
    }

    /// SHUTDOWN and signals have saved already, if they were to.
    private void end() throws IOException {
        if (!shutdown.isStopping() && server.files().savesAtShutdown()) {
            server.files().save();
        }
        server.files().close();
        server.cluster().close();
        sockets.close();
        connections.finish(lastReplies);
        loop.close();
    }

    private void closeAll() {
        try {
            sockets.close();
            connections.closeAll();
            loop.close();
        } catch (IOException failed) {
            LOG.verbose("Closing: {}", failed.getMessage());
        }
    }
}
