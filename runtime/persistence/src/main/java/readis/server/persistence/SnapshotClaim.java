package readis.server.persistence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import readis.persistence.Disk;
import readis.persistence.FileClaim;
import readis.persistence.Notices;
import readis.persistence.snapshot.Saves;

/// Keeps two servers in one folder from writing the same snapshot.
///
/// A master with save points claims its snapshot. A replica does not, so that its master can always start, and neither does
/// a server without save points. They may still write a snapshot, so they change their `dbfilename` to `dump-PORT.rdb` when
/// they find that another server uses the file.
///
/// Owned by the command thread.
public final class SnapshotClaim {

    private final Disk disk;
    private final FileClaim claim;
    private final Saves saves;
    private final IntSupplier port;
    private final Predicate<Path> isPairedWithForeignAof;
    private final Notices notices;
    private boolean hasBeenMaster;

    /// @param isPairedWithForeignAof whether a snapshot is that of a running server that claims only its AOF
    SnapshotClaim(Disk disk, Saves saves, IntSupplier port, Predicate<Path> isPairedWithForeignAof, Notices notices) {
        this.disk = disk;
        this.saves = saves;
        this.port = port;
        this.isPairedWithForeignAof = isPairedWithForeignAof;
        this.notices = notices;
        claim = new FileClaim(disk);
    }

    /// Claims the snapshot, now and at each [#update]. Returns false if another server has claimed it.
    boolean becomeMaster() {
        hasBeenMaster = true;
        try {
            update();
            return true;
        } catch (IllegalArgumentException taken) {
            return false;
        }
    }

    /// Follows a change of `save`, `dbfilename` or `dir`.
    ///
    /// @throws IllegalArgumentException if another server has claimed the snapshot
    void update() {
        try {
            if (hasBeenMaster && saves.hasPoints() && saves.hasFileName()) {
                claim.take(saves.file());
            } else {
                claim.release();
            }
        } catch (IOException taken) {
            throw new IllegalArgumentException(taken.getMessage(), taken);
        }
    }

    /// A promotion cannot be refused, so the server takes another file if it must.
    public void promoted() {
        avoidOthers();
        becomeMaster();
    }

    /// Changes `dbfilename` if another running server uses the snapshot.
    public void avoidOthers() {
        Path file = saves.file();
        if (isTakenByAnother() || saves.hasFileName() && !claim.holds(file) && isPairedWithForeignAof.test(file)) {
            String name = unclaimedName(port.getAsInt());
            saves.cancel("another server uses that file");
            saves.rename(name);
            notices.warning(("Another server uses %s, so this one has changed its dbfilename to %s. To keep that name, "
                    + "send CONFIG REWRITE, or start with --dbfilename %s").formatted(file, name, name));
        }
    }

    /// Before loading: returns to the file of an earlier [change][#avoidOthers], which the next save would overwrite.
    void resumeOwnFile() {
        if (isTakenByAnother() && disk.exists(saves.file().resolveSibling(unclaimedName(port.getAsInt())))) {
            avoidOthers();
        }
    }

    boolean isTakenByAnother() {
        return saves.hasFileName() && claim.isTakenByAnother(saves.file());
    }

    /// `dump-PORT.rdb`. Servers at different addresses can have the same port; the second gets `dump-PORT-2.rdb`.
    String unclaimedName(int serverPort) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> "dump-" + serverPort + (number == 1 ? "" : "-" + number) + ".rdb")
                .filter(name -> !name.equals(saves.file().getFileName().toString()))
                .filter(name -> !claim.isTakenByAnother(saves.file().resolveSibling(name))).findFirst().orElseThrow();
    }

    void release() {
        claim.release();
    }
}
