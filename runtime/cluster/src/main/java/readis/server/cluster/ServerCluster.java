package readis.server.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import readis.cluster.Cluster;
import readis.cluster.MigrationPool;
import readis.persistence.Disk;
import readis.persistence.FileReplacement;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.replication.MasterAddress;
import readis.replication.Replication;
import readis.server.client.Client;
import readis.server.client.ClientConnection;
import readis.server.client.ClientControl;
import readis.server.config.ConfigurationException;
import readis.server.config.ConfigurationText;
import readis.server.config.ServerSettings;
import readis.server.network.PeerNetwork;
import readis.server.persistence.ServerPersistence;
import readis.server.process.LoopClock;
import readis.server.process.ServerMode;
import readis.storage.Database;
import readis.storage.Value;

/// Connects a [Cluster] to the other subsystems, its sockets and its `nodes.conf`. Owned by the command thread.
public final class ServerCluster implements Cluster.Surroundings {

    private final Disk disk;
    private final ServerSettings settings;
    private final ServerPersistence files;
    private final ClusterAware subsystems;
    private final Replication replication;
    private final ClientControl control;
    private final SocketMigrationPool migrationConnections;
    private final NodesFileLock lock;
    private final BusSockets sockets;
    private final Cluster module;

    /// Creates the adapter. It opens nothing until [#begin] is called.
    public ServerCluster(ClusterAware subsystems, ClientControl control, PeerNetwork network, ServerSettings settings,
            ServerPersistence files, LoopClock clock, RandomGenerator random) {
        this.subsystems = subsystems;
        this.control = control;
        this.settings = settings;
        this.files = files;
        replication = subsystems.replication();
        disk = files.directory().disk();
        lock = new NodesFileLock(disk);
        migrationConnections = new SocketMigrationPool(network, clock);
        sockets = new BusSockets(network, clock, () -> module().bus(), () -> module().announcedIp());
        module = new Cluster(this, sockets, subsystems.keyspace(), clock, random, ServerPersistence.NOTICES);
    }

    /// Returns cluster mode if it is enabled, otherwise `begun`.
    public ServerMode mode(ServerMode begun) {
        return module.isEnabled() ? ServerMode.CLUSTER : begun;
    }

    public Cluster module() {
        return module;
    }

    /// Loads `nodes.conf` and binds the bus port. Runs before the dataset is loaded.
    ///
    /// @throws UnrecoverableException if the settings, the file or the port cannot be used
    public void begin() {
        if (!module.isEnabled()) {
            return;
        }
        checkSettings();
        subsystems.joinCluster();
        try {
            boolean isThere = disk.exists(file());
            String nodes = isThere ? ConfigurationText.read(disk, file()).text() : "";
            if (isThere && !lock.take(file())) {
                throw taken();
            }
            module.begin(nodes);
            subsystems.pubSub().publishAlsoTo(module.bus()::publish);
            listen();
        } catch (ConfigurationException unreadable) {
            throw end(unreadable.getMessage());
        } catch (IllegalArgumentException corrupt) {
            throw end("Unrecoverable error: corrupted cluster config file \"%s\".".formatted(corrupt.getMessage()));
        } catch (IOException failed) {
            throw end("Can't open %s in order to acquire a lock: %s".formatted(module.file(), failed.getMessage()));
        }
    }

    private void checkSettings() {
        if (!module.hasBusPort()) {
            throw end("Redis port number too high. Cluster communication port is 10,000 port numbers higher than your "
                    + "Redis port. Your Redis port number must be 55535 or less.");
        }
        if (replication.condition().startsAsReplica()) {
            throw end("replicaof directive not allowed in cluster mode");
        }
    }

    private void listen() {
        try {
            sockets.listen(module.busPort());
        } catch (IOException taken) {
            throw end("Failed listening on port %s (cluster), aborting.".formatted(module.busPort()));
        }
    }

    private static UnrecoverableException end(String reason) {
        ServerPersistence.NOTICES.warning(reason);
        return new UnrecoverableException(reason);
    }

    private UnrecoverableException taken() {
        return end(("Sorry, the cluster configuration file %s is already used by a different Redis Cluster node. Please "
                + "make sure that different nodes use different cluster configuration files.").formatted(module.file()));
    }

    /// Reconciles the slots with the loaded keys, and starts to accept other nodes.
    public void dataLoaded() {
        if (module.isEnabled()) {
            module.dataLoaded();
            sockets.accept();
        }
    }

    /// Whether [#closeLargestLink()] would free enough memory to matter.
    public boolean hasLargeLinkBuffer() {
        return sockets.hasLargeBuffer();
    }

    /// Closes the bus link with the most unsent bytes and discards them. The nodes then reconnect.
    public void closeLargestLink() {
        sockets.closeLargestLink();
    }

    /// Closes the bus and unlocks `nodes.conf`.
    public void close() throws IOException {
        sockets.close();
        migrationConnections.closeAll();
        lock.release();
    }

    private Path file() {
        return files.path().resolve(module.file()).toAbsolutePath();
    }

    @Override
    public void save(String nodes) throws IOException {
        FileReplacement.write(disk, file(), Bytes.of(nodes));
        if (!lock.take(file())) {
            throw taken();
        }
    }

    @Override
    public int port() {
        return Math.toIntExact(settings.port().value());
    }

    @Override
    public int tlsPort() {
        return Math.toIntExact(settings.tls().port().value());
    }

    @Override
    public boolean isBusTls() {
        return settings.tls().cluster().value();
    }

    @Override
    public boolean isReplicationTls() {
        return settings.tls().replication().value();
    }

    @Override
    public boolean isTls(Session session) {
        return control.clients().find(session.id()).map(Client::connection)
                .filter(connection -> connection != ClientConnection.NONE)
                .map(ClientConnection::isTls).orElseGet(this::isBusTls);
    }

    @Override
    public int ticksPerSecond() {
        return Math.toIntExact(settings.ticksPerSecond().value());
    }

    @Override
    public long offset() {
        return replication.condition().offset();
    }

    @Override
    public void forEachQueued(Session session, BiConsumer<Command, Request> visitor) {
        subsystems.transactions().forEachQueued(session, visitor);
    }

    @Override
    public boolean isInTransaction(Session session) {
        return subsystems.transactions().queued(session) >= 0;
    }

    @Override
    public boolean mayScriptCrossSlots() {
        return subsystems.scripting().mayCrossSlots();
    }

    @Override
    public void endShardSubscriptions(Predicate<Bytes> isLost) {
        subsystems.pubSub().endShardSubscriptions(isLost);
    }

    @Override
    public void unblock(Session session, Reply reply) {
        control.unblocker().serve(session, reply);
    }

    @Override
    public void follow(String host, int port) {
        replication.follow(Optional.of(new MasterAddress(host, port)));
    }

    @Override
    public Bytes payload(Value value) {
        return files.formats().payload(value);
    }

    @Override
    public List<Request> dataOfModules(Database database, Bytes key) {
        return subsystems.modules().saved(database.contents(), key);
    }

    @Override
    public MigrationPool migrationPool() {
        return migrationConnections;
    }

    @Override
    public void promote() {
        replication.follow(Optional.empty());
    }

    @Override
    public boolean isLoading() {
        return files.loader().isLoading();
    }

    @Override
    public boolean isSyncedWith(String host, int port) {
        return replication.condition().isSyncedWith(new MasterAddress(host, port));
    }

    @Override
    public long masterSilence() {
        return replication.condition().masterSilence();
    }

    @Override
    public long masterPingPeriod() {
        return replication.condition().pingPeriod();
    }

    @Override
    public void holdWrites(boolean wanted) {
        control.holdWrites(wanted);
    }

    @Override
    public void receivedForModule(long module, Bytes message) {
        subsystems.modules().received(module, message);
    }

    @Override
    public void publish(boolean isSharded, Bytes channel, Bytes text) {
        if (isSharded) {
            subsystems.pubSub().publishToShard(channel, text);
        } else {
            subsystems.pubSub().publish(channel, text);
        }
    }
}
