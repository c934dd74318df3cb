package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import readis.persistence.Disk;
import readis.persistence.MoveCommand;
import readis.persistence.aof.AofExtent;
import readis.persistence.aof.AppendOnlyLog;
import readis.persistence.rdb.CreationTime;
import readis.persistence.snapshot.Saves;

/// Words the refusal of a start beside a [RescueFile] (SRV-57). Without it, a supervisor's restart would serve the older
/// snapshot, and the replicas would copy that.
///
/// One command *uses* the rescue file, and the other moves it away. Neither deletes a file. The advised one comes first.
///
/// Owned by the command thread.
record RescueChoice(Disk disk, Saves saves, AppendOnlyLog aof, SnapshotClaim claim, OrderStore store, IntSupplier port,
        InstantSource clock) {

    /// Empty if this server has no rescue file.
    Optional<String> refusal(boolean isReplica) {
        for (Path snapshot : snapshots()) {
            String names = Pattern.quote(snapshot.getFileName().toString()) + "(" + Pattern.quote(RescueFile.SUFFIX) + ")+";
            Optional<Path> latest = store.filesBeside(snapshot, names).stream().max(Comparator.naturalOrder());
            if (latest.isPresent()) {
                return Optional.of(text(snapshot, latest.get(), isReplica));
            }
        }
        return Optional.empty();
    }

    /// A server can change to its own file, and exit before it saves there. One that has saved there does not load the
    /// shared file, whose rescue file is then another server's.
    private List<Path> snapshots() {
        List<Path> snapshots = new ArrayList<>();
        if (saves.hasFileName()) {
            snapshots.addAll(claim.earlierOwnNames());
            if (claim.earlierOwnFile().isEmpty()) {
                snapshots.add(saves.file());
            }
        }
        return snapshots;
    }

    private String text(Path snapshot, Path rescue, boolean isReplica) {
        // No advice may move the snapshot of a running server.
        Path target = snapshot.equals(saves.file()) && claim.isTakenByAnother() ? claim.ownFile(port.getAsInt()) : snapshot;
        boolean hasAof = hasAof(snapshot);
        String use = useCommand(rescue, target, hasAof) + optionsLine(target, isReplica);
        String moveAway = MoveCommand.aside(List.of(rescue), clock.millis());
        String costs = """
                Using the rescue file may keep half of the last command, transaction or script, so check its keys. It sets \
                aside %s, with any writes that the rescue file lacks. If this server then rejoins as a replica, as after a \
                failover, a sync replaces its data, but not the command's copy of the rescue file. Moving the \
                rescue file away gives up the writes that only it has, on replicas too. Neither command deletes a file."""
                .formatted(hasAof ? "the AOF and any snapshot" : "any snapshot");
        Optional<Path> newer = newerFile(snapshot, rescue, hasAof);
        if (isReplica) {
            return """
                    Can't start as a replica: a master that ran out of memory wrote the rescue file %s, and a sync would \
                    not keep its writes.%s If that master is another server in this folder, start that one first instead.
                    To follow this server's master, move the rescue file away and start again: %s
                    To continue without that master, use the rescue file and start again: %s
                    %s""".formatted(rescue, newer.map(" %s is newer than it."::formatted).orElse(""), moveAway, use, costs);
        }
        if (newer.isPresent()) {
            return """
                    Can't start: a server that ran out of memory wrote the rescue file %s, but %s is newer.
                    To keep the newer data, move the rescue file away and start again: %s
                    To continue without the newer writes, use the rescue file and start again: %s
                    %s""".formatted(rescue, newer.get(), moveAway, use, costs);
        }
        return """
                Can't start: a server that ran out of memory wrote the rescue file %s, which may have writes that are not \
                in %s.
                To keep them, use the rescue file and start again: %s
                To continue without those writes, move the rescue file away and start again: %s
                %s""".formatted(rescue, snapshot, use, moveAway, costs);
    }

    /// It keeps a copy of the rescue file, because after a failover a sync replaces the snapshot. The AOF must go, even if
    /// it is off: a start with `appendonly yes` would load it instead.
    private String useCommand(Path rescue, Path target, boolean hasAof) {
        List<Path> replaced = new ArrayList<>(hasAof ? new AofFiles(disk, aof).movable() : List.of());
        if (disk.exists(target)) {
            replaced.add(target);
        }
        return MoveCommand.install(rescue, target, replaced, clock.millis());
    }

    private String optionsLine(Path target, boolean isReplica) {
        String options = (target.equals(saves.file()) ? "" : " --dbfilename " + target.getFileName())
                + (isReplica ? " " + StartChecks.AS_MASTER : "");
        return options.isEmpty() ? "" : "\nAfter that command, add:" + options;
    }

    /// Whether there is an AOF that is not known to be another server's. Reads its manifest.
    private boolean hasAof(Path snapshot) {
        if (aof.isWrittenByAnother()) {
            return false;
        }
        aof.readManifest();
        boolean continuesAnother = isContinued(saves.file()) || claim.filesOfOthers().stream().anyMatch(this::isContinued);
        return aof.existingPath().isPresent() && (isContinued(snapshot) || !continuesAnother);
    }

    private boolean isContinued(Path snapshot) {
        return store.recordOf(snapshot).filter(OrderRecord::isContinuedByAof).isPresent();
    }

    /// The snapshot or the AOF, if it is known to have been written after the rescue file.
    private Optional<Path> newerFile(Path snapshot, Path rescue, boolean hasAof) {
        if (wasSavedAfter(snapshot, rescue)) {
            return Optional.of(snapshot);
        }
        AofFiles files = new AofFiles(disk, aof);
        boolean hasLaterBase = files.rdbBases().stream().anyMatch(base -> wasSavedAfter(base, rescue));
        // An AOF that the snapshot has overtaken is not newer, whatever time a copy has given it.
        boolean hasLaterCommands = isContinued(snapshot)
                && files.increments().stream().anyMatch(increment -> wasModifiedAfter(increment, rescue));
        return hasAof && (hasLaterBase || hasLaterCommands || hasAofGrown(snapshot)) ? aof.existingPath() : Optional.empty();
    }

    /// A copy changes the files' times, so those count only if the RDB headers do not decide.
    private boolean wasSavedAfter(Path file, Path rescue) {
        OptionalLong second = creationTime(file);
        OptionalLong rescueSecond = creationTime(rescue);
        if (second.isEmpty() || rescueSecond.isEmpty() || second.equals(rescueSecond)) {
            return wasModifiedAfter(file, rescue);
        }
        return second.getAsLong() > rescueSecond.getAsLong();
    }

    private boolean wasModifiedAfter(Path file, Path rescue) {
        try {
            return disk.modifiedMillis(file) > disk.modifiedMillis(rescue);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// A server writes a rescue file only while it logs nothing, and it has recorded the AOF's size since it last did.
    private boolean hasAofGrown(Path snapshot) {
        try {
            long bytes = aof.extent().map(AofExtent::bytes).orElse(0L);
            return store.recordOf(snapshot).filter(known -> known.isContinuedByAof() && bytes > known.bytes()).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private OptionalLong creationTime(Path file) {
        try (InputStream input = disk.read(file)) {
            return CreationTime.of(input);
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }
}
