package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.SNAPSHOT;
import static readis.server.persistence.FolderServers.address;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.protocol.Bytes;

/// Runs each step of a history in one folder and in the oracle, which has a folder per server, and compares the keys.
/// It also checks that no server loads or replaces a backup.
///
/// The law has two exceptions: a server that starts while no other holds `dump.rdb` takes that file over, and a start may be
/// refused. After a takeover or a copy, the comparison also allows for a resync that is partial only in the shared folder;
/// see [#saveInPlaceOfFullSyncs].
///
/// The history decides which server holds `dump.rdb`, by the manual's rules. If the locks did, one that was never taken
/// would turn each lost write into an excused takeover.
final class FolderHistory {

    static final List<Integer> SERVERS = List.of(0, 1, 2);

    private static final String NO_SAVE_POINTS = "save \"\"";
    private static final Bytes BACKUP = snapshotOf("SET backup v");
    private static final Set<Action> NEW_LINKS = Set.of(Action.PROMOTE, Action.FOLLOW, Action.FAILOVER,
            Action.START_AS_MASTER, Action.START_AS_REPLICA);

    enum Files { SNAPSHOT, NONE, AOF, BOTH }

    /// BACK_UP puts a user's file into the shared folder, under a name that the server's own file could have.
    enum Action {
        WRITE, SAVE, STOP, CRASH, PROMOTE, FOLLOW, FAILOVER, START_AS_MASTER, START_AS_REPLICA, SWITCH_SAVE, BACK_UP
    }

    /// A start first stops the server, if it is running.
    ///
    /// @param master the one to follow, if the action needs one
    record Step(int server, Action action, int master) {

        @Override
        public String toString() {
            boolean follows = action == Action.FOLLOW || action == Action.FAILOVER || action == Action.START_AS_REPLICA;
            return server + ": " + action + (follows ? " " + master : "");
        }
    }

    private final FolderServers shared = new FolderServers(true);
    private final FolderServers oracle = new FolderServers(false);
    private final List<List<String>> settings;
    /// The server whose data `dump.rdb` holds.
    private Optional<Integer> owner = Optional.empty();
    /// The bytes of `dump.rdb`. Two saves of the same data in one second are the same file.
    private Bytes contents = Bytes.of("");
    /// The running servers that must have claimed their snapshot by now, whatever its name.
    private final Set<Integer> claimants = new HashSet<>();
    /// The server that the current step tells to save, by SAVE or by SHUTDOWN.
    private Optional<Integer> toldToSave = Optional.empty();
    /// The servers that started while no other held `dump.rdb`, and after its owner last changed it.
    private final Set<Integer> mayTakeOver = new HashSet<>();
    /// The servers whose `dump.rdb` has just been taken over.
    private final Set<Integer> dispossessed = new HashSet<>();
    /// The servers that have written a snapshot in this step, in the oracle and in the shared folder.
    private final Set<Integer> savedInOracle = new HashSet<>();
    private final Set<Integer> savedInShared = new HashSet<>();
    /// Whether a server has started from another's snapshot, by a takeover or by the advice to copy it.
    private boolean hasInherited;
    private final Set<Path> backups = new HashSet<>();
    private int writes;
    private boolean wasRefused;

    FolderHistory(List<Files> files) {
        settings = SERVERS.stream().map(server -> settings(files, server)).toList();
        shared.onInstalled(this::installed);
        oracle.onInstalled((server, file) -> {
            if (file.equals(SNAPSHOT)) {
                savedInOracle.add(server);
            }
        });
        both(servers -> servers.start(ELSEWHERE));
    }

    /// The first server with an AOF uses the default name, and each further one a name of its own.
    static List<String> settings(List<Files> files, int server) {
        List<String> settings = new ArrayList<>();
        if (files.get(server) == Files.NONE || files.get(server) == Files.AOF) {
            settings.add(NO_SAVE_POINTS);
        }
        if (hasAof(files.get(server))) {
            boolean isFirst = files.subList(0, server).stream().noneMatch(FolderHistory::hasAof);
            settings.add("appendonly yes");
            settings.add("appendfilename " + (isFirst ? "appendonly" : server) + ".aof");
        }
        return settings;
    }

    private static boolean hasAof(Files files) {
        return files == Files.AOF || files == Files.BOTH;
    }

    private static Bytes snapshotOf(String write) {
        FolderServers servers = new FolderServers(false);
        servers.start(0);
        servers.call(0, write, "SAVE");
        return servers.folder(0).files().contents().get(SNAPSHOT);
    }

    boolean wasRefused() {
        return wasRefused;
    }

    void run(Step step) {
        int server = step.server();
        toldToSave = Optional.of(server).filter(_ -> step.action() == Action.SAVE || step.action() == Action.STOP);
        if (oracle.isRunning(server) && step.action() == (oracle.isMaster(server) ? Action.SAVE : Action.PROMOTE)) {
            claimants.add(server); // A master claims at its first save, and a replica at its promotion.
        }
        switch (step.action()) {
            case WRITE -> write();
            case SAVE -> call(server, "SAVE");
            case STOP -> ifRunning(server, servers -> servers.stop(server));
            case CRASH -> ifRunning(server, servers -> servers.crash(server));
            case PROMOTE -> call(server, "REPLICAOF NO ONE");
            case FOLLOW -> call(server, "REPLICAOF " + address(step.master()));
            case FAILOVER -> call(server, "FAILOVER TO %s TIMEOUT 2000".formatted(address(step.master())));
            case START_AS_MASTER -> start(server, List.of());
            case START_AS_REPLICA -> start(server, List.of("replicaof " + address(step.master())));
            case BACK_UP -> backUp(server);
            case SWITCH_SAVE -> {
                if (!settings.get(server).remove(NO_SAVE_POINTS)) {
                    settings.get(server).add(NO_SAVE_POINTS);
                }
            }
        }
        toldToSave = Optional.empty();
        both(NEW_LINKS.contains(step.action()) ? FolderServers::settle : FolderServers::replicate);
        claimants.removeIf(claimant -> !oracle.isRunning(claimant));
        SERVERS.stream().filter(oracle::isRunning).filter(oracle::isLinked).forEach(claimants::add);
        saveInPlaceOfFullSyncs();
        dispossessed.forEach(former -> oracle.folder(former).files().delete(SNAPSHOT));
        dispossessed.clear();
        SERVERS.stream().filter(shared::isRunning).forEach(running -> assertThat(shared.keys(running))
                .as("the keys of server %s after %s", running, step).containsAll(oracle.keys(running))
                .doesNotContain("0:backup"));
        backups.forEach(file -> assertThat(shared.folder(0).files().contents().get(file)).as("%s after %s", file, step)
                .isEqualTo(BACKUP));
    }

    /// Takes the first name that has neither a file nor a lock file, if there is one.
    private void backUp(int server) {
        SharedDisk folder = shared.folder(server);
        Optional<Path> free = Stream.of("", "-2").map(number -> "dump-700%s%s.rdb".formatted(server, number))
                .map(SNAPSHOT::resolveSibling).filter(file -> !folder.files().exists(file) && !folder.hasLockFile(file))
                .findFirst();
        free.ifPresent(file -> {
            folder.files().put(file, BACKUP.toArray());
            backups.add(file);
        });
    }

    /// Ends all servers by `ending`. Then each one alone shows what its files hold.
    void restartEachAlone(Action ending) {
        SERVERS.forEach(server -> run(new Step(server, ending, 0)));
        for (int server : SERVERS) {
            run(new Step(server, Action.START_AS_MASTER, 0));
            run(new Step(server, Action.CRASH, 0));
        }
    }

    /// After a takeover, the former owner has no snapshot in the oracle either.
    private void installed(int server, Path file) {
        if (file.getParent().equals(SNAPSHOT.getParent())) {
            savedInShared.add(server);
        }
        if (server == ELSEWHERE || !file.equals(SNAPSHOT)) {
            return;
        }
        Bytes before = contents;
        contents = shared.folder(0).files().contents().get(SNAPSHOT);
        if (!toldToSave.equals(Optional.of(server))) {
            claimants.add(server); // Its master has answered, and sent this snapshot.
        }
        // A replica without a claim saves what it has loaded: the owner's data, unless it has an AOF.
        if (claimants.contains(server) || owner.isEmpty() || settings.get(server).contains("appendonly yes")) {
            owner.filter(former -> former != server && mayTakeOver.contains(server)).ifPresent(dispossessed::add);
            owner = Optional.of(server);
            if (!contents.equals(before)) {
                mayTakeOver.clear();
            }
        }
    }

    /// A server that inherits a snapshot continues its replication history, as after a restart on another port. So it and
    /// its replicas may resume, where the oracle's full sync happens to save the data. A save that the history has not asked
    /// for must not decide the comparison, but a server without any snapshot gets no such help.
    private void saveInPlaceOfFullSyncs() {
        savedInOracle.removeAll(savedInShared);
        if (hasInherited) {
            savedInOracle.stream().filter(shared::isRunning).filter(shared::isLinked).filter(shared::hasSnapshot)
                    .forEach(server -> shared.call(server, "SAVE"));
        }
        savedInOracle.clear();
        savedInShared.clear();
    }

    /// Every master gets a key of its own; replicas refuse theirs.
    private void write() {
        writes++;
        for (int server = 0; server <= ELSEWHERE; server++) {
            call(server, "SET write%s-on-%s v".formatted(writes, server));
        }
    }

    private void start(int server, List<String> role) {
        run(new Step(server, Action.STOP, 0));
        mayTakeOver.remove(server);
        if (claimants.stream().noneMatch(this::usesSharedSnapshot)) {
            mayTakeOver.add(server);
        }
        List<String> wanted = new ArrayList<>(settings.get(server));
        wanted.addAll(role);
        Optional<String> refusal = shared.tryToStart(server, wanted);
        wasRefused |= refusal.isPresent();
        if (refusal.filter(reason -> reason.contains("start once with --appendonly yes")).isPresent()) {
            return; // Each advice takes away another server's AOF, so the server stays down.
        }
        refusal.filter(reason -> reason.contains("choose the second")).ifPresent(reason -> keepAof(server, reason));
        List<String> advised = refusal.isEmpty() ? wanted : shared.startAsAdvised(server, wanted);
        hasInherited |= refusal.filter(reason -> reason.contains("copy the snapshot")).isPresent() || isTakingOver(server);
        oracle.start(server, advised.stream().filter(line -> !line.startsWith("dbfilename")).toArray(String[]::new));
        if (oracle.isMaster(server) && !advised.contains(NO_SAVE_POINTS)) {
            claimants.add(server);
        }
    }

    private boolean usesSharedSnapshot(int server) {
        return shared.snapshotName(server).equals(SNAPSHOT.getFileName().toString());
    }

    private boolean isTakingOver(int server) {
        return mayTakeOver.contains(server) && usesSharedSnapshot(server)
                && owner.filter(former -> former != server).isPresent();
    }

    /// No server of a history turns its AOF off, so a newer snapshot is that of another server. For that case, the refusal
    /// recommends its second advice, which takes the file over by moving it away.
    private void keepAof(int server, String refusal) {
        assertThat(mayTakeOver).as("the servers that may take dump.rdb over").contains(server);
        assertThat(owner).as("the server that has saved dump.rdb").isPresent().isNotEqualTo(Optional.of(server));
        shared.runFileCommands(server, refusal.substring(refusal.indexOf("To continue without")));
        dispossessed.add(owner.orElseThrow());
        owner = Optional.empty();
    }

    private void call(int server, String command) {
        ifRunning(server, servers -> servers.call(server, command));
    }

    private void ifRunning(int server, Consumer<FolderServers> action) {
        if (shared.isRunning(server)) {
            both(action);
        }
    }

    private void both(Consumer<FolderServers> action) {
        action.accept(shared);
        action.accept(oracle);
    }
}
