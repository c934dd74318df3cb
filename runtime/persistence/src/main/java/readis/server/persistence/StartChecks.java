package readis.server.persistence;

import static readis.server.persistence.ServerPersistence.NOTICES;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntSupplier;
import readis.persistence.Disk;
import readis.persistence.MoveCommand;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.Saves;
import readis.protocol.Bytes;
import readis.server.persistence.OrderRecord.Order;

/// Chooses the snapshot with which a server starts, and refuses a start that would lose data. A refusal changes no data. It
/// states only what the server knows, and says what each choice gives up.
///
/// Owned by the command thread.
record StartChecks(Disk disk, Saves saves, AppendOnlyLog aof, SnapshotClaim claim, FileOrder order, OtherServers others,
        IntSupplier port, InstantSource clock) {

    /// Ends the line of options that start a replica as a master. A cluster node takes its role from `nodes.conf`, so
    /// `replicaof` alone would leave it a replica.
    static final String AS_MASTER = """
            --replicaof no one --cluster-enabled no
            A cluster node then runs outside its cluster. Copy the keys that you need before it rejoins, because a sync \
            replaces them.""";

    /// Also claims the files, and reads the AOF's manifest.
    ///
    /// @throws UnrecoverableException if the server must not start
    void beforeLoading(boolean isReplica) {
        new RescueChoice(disk, saves, aof, claim, others.store(), port, clock).refusal(isReplica)
                .ifPresent(StartChecks::refuse);
        boolean namesOwnFile = claim.usesOwnFile();
        claim.earlierOwnFile().ifPresent(own -> returnTo(own, isReplica));
        if (isAofTaken()) {
            refuseToShare(aof.manifestFile(), isReplica);
        }
        if (!isReplica && !claim.startAsMaster(namesOwnFile)) {
            refuseToShare(saves.file(), isReplica);
        }
        aof.readManifest();
        Order found = order.check();
        if (found == Order.SNAPSHOT_NEWER && claim.isTakenByAnother() && aof.isWanted()) {
            // The newer data is that of a running server, whose snapshot no advice may move.
            claim.avoidOthers();
            found = order.check();
        }
        if (aof.isWanted()) {
            requireCurrentAof(found, isReplica);
        } else if (found == Order.AOF_NEWER) {
            requireReplicaOnSharedFile(isReplica);
        }
    }

    /// The server keeps what it has loaded from a snapshot that it must not write.
    void afterLoading() {
        if (!aof.isWanted() && order.wasAofNewer()) {
            claim.changeToOwnFile("The AOF in %s is newer than %s".formatted(aofFolder(), saves.file()));
            order.check();
        }
        claim.avoidOthers();
    }

    /// Only its name ties `own` to this server: it may be outdated, a backup, or the file of a replica in another container.
    /// A master with save points may be meant to serve either file, so the user must choose.
    private void returnTo(Path own, boolean isReplica) {
        if (isReplica && claim.isMarked(own)) {
            refuse("""
                    Can't start as a replica: the server that saved %s was a master, and a sync would erase its writes.
                    Compare that file with the master's data first. If the master's is newer, as after a failover and \
                    back, move the file away: a server that follows this one loses its own writes.
                    To keep the file's writes, start this server as a master. For that, add: --dbfilename %s %s
                    To continue without those writes, as a replica, move them away and start again: %s"""
                    .formatted(own, own.getFileName(), AS_MASTER, aside(own)));
        }
        if (!isReplica && saves.hasPoints()) {
            refuse("""
                    Can't start: %s is named after this server's port, and may have writes that are not in %s.
                    If it is outdated, a backup, or the file of a replica with the same port, using it would serve old \
                    data, so move it away. Servers with the same port each need their own --dir.
                    To keep that data, and use it instead of %s, add: --dbfilename %s
                    To continue without it, move it away and start again: %s"""
                    .formatted(own, saves.file(), saves.file().getFileName(), own.getFileName(), aside(own)));
        }
        claim.changeToOwnFile("A snapshot in this folder is named after this port");
    }

    /// Not permanent: a retry succeeds once the other server has stopped. The launcher reads this text
    /// (`explain_failed_start` in `packaging/programs.sh`).
    private void refuseToShare(Path file, boolean isReplica) {
        String reason = """
                Can't start: another server writes %s.
                %sTo give this server files of its own in this folder, add:%s"""
                .formatted(file, firstAdvice(isReplica), optionsForOwnFiles(port.getAsInt()));
        reason.lines().forEach(NOTICES::warning);
        throw new UnrecoverableException(reason);
    }

    /// Another folder, if the server needs no data from this one. Otherwise what it would lack with [files of its
    /// own][#optionsForOwnFiles]: nothing, if it has an AOF of its own.
    private String firstAdvice(boolean isReplica) {
        if (aof.isWanted() && !isAofTaken() && (disk.exists(aof.manifestFile()) || aof.existingPath().isPresent())) {
            return "";
        }
        boolean hasSnapshot = saves.hasFileName() && disk.exists(saves.file());
        if (isReplica || (!hasSnapshot && !isAofTaken())) {
            return "The simplest fix is a folder for each server: create one, and name it with --dir.\n";
        }
        if (!hasSnapshot) {
            return """
                    If this server needs no data from that AOF, create a folder for it, and name it with --dir.
                    With files of its own, this server will be empty, and its replicas will copy that.
                    """;
        }
        if (!claim.isTakenByAnother()) {
            return "With an AOF of its own, this server will have only the data in %s.\n".formatted(saves.file());
        }
        return """
                With files of its own, this server will be empty, and its replicas will copy that.
                To keep the saved data, without any writes since that save, first copy the snapshot: %s
                """.formatted(MoveCommand.copy(saves.file(), claim.ownFile(port.getAsInt())));
    }

    /// The options with which this server, on `serverPort`, would write no file of another running one. Each begins with a
    /// space; there may be none.
    String optionsForOwnFiles(int serverPort) {
        return (claim.isTakenByAnother() ? " --dbfilename " + claim.ownFile(serverPort).getFileName() : "")
                + (isAofTaken() ? optionForOwnAof(serverPort) : "");
    }

    private static String optionForOwnAof(int serverPort) {
        return " --appenddirname appendonlydir." + serverPort;
    }

    private boolean isAofTaken() {
        return aof.isWanted() && aof.isWrittenByAnother();
    }

    /// A newer snapshot may have this server's data, migrated by a full sync, or that of another server that has taken the
    /// file over. The files are the same in both cases, so the user must choose.
    private void requireCurrentAof(Order found, boolean isReplica) {
        Path snapshot = saves.file();
        if (found == Order.SNAPSHOT_NEWER || !isReplica && disk.exists(snapshot)) {
            claim.filesOfOthers().stream().filter(others::aofContinuesOnly).findFirst().ifPresent(this::refuseAofOfAnother);
        }
        if (found == Order.SNAPSHOT_NEWER) {
            refuse("""
                    Can't start with appendonly yes: %s has writes that are not in %s.
                    To keep them, move the older AOF away and start again: %s
                    To continue without those writes, move them away and start again: %s
                    The first command leaves only the snapshot's data, and the second only the AOF's. If another server \
                    in this folder has saved that snapshot, this server's data is in the AOF, so choose the second."""
                    .formatted(snapshot, aofFolder(), aofAside(), aside(snapshot)));
        }
    }

    /// No record compares this server's snapshot with the AOF of the server that saves to `other`.
    private void refuseAofOfAnother(Path other) {
        refuse("""
                Can't start with appendonly yes: %s continues %s, and may lack writes that are in %s.
                To keep them, add:%s
                To continue without those writes, move them away and start again: %s
                The first choice leaves out the data in that AOF, and the second leaves only that data."""
                .formatted(aofFolder(), other, saves.file(), optionForOwnAof(port.getAsInt()), aside(saves.file())));
    }

    /// For a replica, the AOF may be that of its master, which has yet to start.
    private void requireReplicaOnSharedFile(boolean isReplica) {
        if (!isReplica || claim.usesOwnFile() || !saves.hasFileName()) {
            refuse("""
                    Can't start with appendonly no: %s has writes that are not in %s.
                    To keep them, start once with --appendonly yes, and send SAVE and then CONFIG SET appendonly no.
                    To continue without those writes, move them away and start again: %s
                    The first choice replaces the snapshot with the AOF's data, and the second leaves only the snapshot's. \
                    If that AOF is another server's, both take it from that server: give this one a new folder \
                    instead, with a copy of any snapshot, and name it with --dir."""
                    .formatted(aofFolder(), saves.file(), aofAside()));
        }
    }

    private String aofAside() {
        return MoveCommand.aside(new AofFiles(disk, aof).movable(), clock.millis());
    }

    private Path aofFolder() {
        return aof.manifestFile().getParent();
    }

    private String aside(Path file) {
        return MoveCommand.aside(List.of(file), clock.millis());
    }

    /// The next save or rewrite would erase that data. A replica is only a copy, and may lack its master's modules.
    void refuseToDropModuleData(Bytes command) {
        refuse("""
                Can't start: the data set includes data of a module that is not loaded (command '%s').
                To keep that data, start with --loadmodule and the module's jar or name.
                To discard it, start once as a replica without a master: --replicaof 127.0.0.1 0 --cluster-enabled no. \
                Then send REPLICAOF NO ONE and %s.""".formatted(command, aof.isWanted() ? "BGREWRITEAOF" : "SAVE"));
    }

    private static void refuse(String reason) {
        reason.lines().forEach(NOTICES::warning);
        throw UnrecoverableException.permanent(reason);
    }
}
