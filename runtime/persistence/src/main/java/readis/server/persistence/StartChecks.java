package readis.server.persistence;

import static readis.server.persistence.ServerPersistence.NOTICES;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import readis.persistence.Disk;
import readis.persistence.MoveCommand;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.snapshot.Saves;
import readis.protocol.Bytes;
import readis.server.persistence.OrderRecord.Order;

/// Chooses the snapshot with which a server starts, and refuses a start that would lose data. A refusal changes no data, and
/// its first advice keeps the data that is at risk.
///
/// Owned by the command thread.
record StartChecks(Disk disk, Saves saves, AppendOnlyLog aof, SnapshotClaim claim, FileOrder order, OtherServers others,
        IntSupplier port, InstantSource clock) {

    /// Also claims the files, and reads the AOF's manifest.
    ///
    /// @throws UnrecoverableException if the server must not start
    void beforeLoading(boolean isReplica) {
        boolean namesOwnFile = claim.usesOwnFile();
        claim.earlierOwnFile().ifPresent(own -> returnTo(own, isReplica));
        if (isAofTaken()) {
            refuseToShare(aof.manifestFile());
        }
        if (!isReplica && !claim.startAsMaster(namesOwnFile)) {
            refuseToShare(saves.file());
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

    /// A master with save points may be meant to serve either file, so the user must choose.
    private void returnTo(Path own, boolean isReplica) {
        if (isReplica && claim.isMarked(own)) {
            refuse("""
                    Can't start as a replica: the last server on this port was a master, and a sync would erase its writes \
                    in %s.
                    To keep them, start it as a master, and let the others follow it. For that, add: --dbfilename %s \
                    --replicaof no one
                    To continue without those writes, move them away and start again: %s"""
                    .formatted(own, own.getFileName(), aside(own)));
        }
        if (!isReplica && saves.hasPoints()) {
            refuse("""
                    Can't start: the last server on this port saved its data in %s, not in %s.
                    To keep that data, add: --dbfilename %s
                    To continue without it, move it away and start again: %s"""
                    .formatted(own, saves.file(), own.getFileName(), aside(own)));
        }
        claim.changeToOwnFile("The last server on this port had a snapshot of its own");
    }

    /// Not permanent: a retry succeeds once the other server has stopped.
    private void refuseToShare(Path file) {
        String reason = """
                Can't start: another server writes %s.
                %sTo give this server files of its own, add:%s"""
                .formatted(file, adviceOnData(), optionsForOwnFiles(port.getAsInt()));
        reason.lines().forEach(NOTICES::warning);
        throw new UnrecoverableException(reason);
    }

    /// What the server would lack with [files of its own][#optionsForOwnFiles]: nothing, if it has an AOF of its own.
    private String adviceOnData() {
        if (aof.isWanted() && !isAofTaken() && disk.exists(aof.manifestFile())) {
            return "";
        }
        if (!saves.hasFileName() || !disk.exists(saves.file())) {
            return "With files of its own, this server will be empty, and its replicas will copy that.\n";
        }
        if (!claim.isTakenByAnother()) {
            return "With an AOF of its own, this server will have only the data in %s.\n".formatted(saves.file());
        }
        return """
                With files of its own, this server will be empty, and its replicas will copy that.
                To keep the saved data, first copy the snapshot: %s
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
                To continue without those writes, move them away and start again: %s"""
                .formatted(aofFolder(), other, saves.file(), optionForOwnAof(port.getAsInt()), aside(saves.file())));
    }

    /// For a replica, the AOF may be that of its master, which has yet to start.
    private void requireReplicaOnSharedFile(boolean isReplica) {
        if (!isReplica || claim.usesOwnFile() || !saves.hasFileName()) {
            refuse("""
                    Can't start with appendonly no: %s has writes that are not in %s.
                    To keep them, start once with --appendonly yes, and send SAVE and then CONFIG SET appendonly no.
                    To continue without those writes, move them away and start again: %s"""
                    .formatted(aofFolder(), saves.file(), aofAside()));
        }
    }

    /// Servers with different values of `appendfilename` can share the folder, and then only this one's files may move.
    private String aofAside() {
        String name = aof.manifestFile().getFileName().toString().replaceFirst("\\.manifest$", "");
        String own = Pattern.quote(name) + "(\\.\\d+\\.(base|incr)\\.(aof|rdb)|\\.manifest(\\..*order|(\\.lock)+)?)?";
        try {
            List<String> names = disk.list(aofFolder());
            return names.stream().allMatch(file -> file.matches(own)) ? aside(aofFolder())
                    : MoveCommand.aside(names.stream().filter(file -> file.matches(own) && !file.endsWith(".lock")).sorted()
                            .map(aofFolder()::resolve).toList(), clock.millis());
        } catch (IOException unlisted) {
            return "rename the files %s.* in %s".formatted(name, aofFolder());
        }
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
