package readis.server.persistence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.persistence.Background;
import readis.persistence.Disk;
import readis.persistence.FileClaim;
import readis.persistence.Notices;
import readis.persistence.snapshot.Saves;

/// Keeps two servers in one folder from writing the same snapshot (SRV-56). A server that finds `dump.rdb` in use changes
/// its `dbfilename` to its *own file*, `dump-PORT.rdb`. [StartChecks] finds that file again.
///
/// These invariants hold:
///
/// 1. **One file has one writer.** A server claims its snapshot before it writes new data to it: a master with save points
///    at its start, another master at its first save, and a replica once its master answers, or at a promotion.
/// 2. **A replica claims no shared file earlier,** so its master can always start after it. Until then, it has no data to
///    save but what it has loaded from the snapshot or its AOF.
/// 3. **A claim lasts until the server exits.** Only CONFIG SET moves it to another file.
/// 4. **A server without a claim never replaces what another server has written since its start,** even if that one has
///    exited.
/// 5. **An own file that a promoted server has saved has a mark,** the empty file `dump-PORT.rdb.master`, until that server
///    becomes a replica again. Its writes may exist nowhere else.
/// 6. **A server claims its own file before it saves there.** So a file of that name with neither a claim nor a mark is the
///    user's, and no server chooses it (SRV-58).
///
/// Owned by the command thread.
public final class SnapshotClaim {

    /// How many names a search for own files tries, from the first free one. A far higher number is more likely a date.
    private static final int SEARCHED_NAMES = 9;

    private final Disk disk;
    private final FileClaim claim;
    private final Saves saves;
    private final IntSupplier port;
    private final FileOrder order;
    private final OtherServers others;
    private final Notices notices;
    private boolean isMaster;
    /// Whether it has become a master by a promotion, or by a start that names its own file. An old master must be able to
    /// return as a replica, so it leaves no mark.
    private boolean isPromoted;
    /// Whether the server has chosen its snapshot for this run, and so holds a claim.
    private boolean hasChosen;
    /// Whether it has changed to its own file, and has not synchronized with a master since.
    private boolean awaitsFirstSync;

    SnapshotClaim(Disk disk, Saves saves, IntSupplier port, FileOrder order, OtherServers others, Notices notices) {
        this.disk = disk;
        this.saves = saves;
        this.port = port;
        this.order = order;
        this.others = others;
        this.notices = notices;
        claim = new FileClaim(disk);
    }

    /// Claims the snapshot of a master with save points. Returns false if another server has claimed it.
    boolean startAsMaster(boolean namesOwnFile) {
        isMaster = true;
        isPromoted = namesOwnFile;
        return !saves.hasPoints() || tryToClaim();
    }

    /// Follows a change of `save`, `dbfilename` or `dir`. A master that gains save points chooses as at its first save,
    /// because its replica may have claimed the snapshot.
    ///
    /// @throws IllegalArgumentException if the claim would move to a file that another server has claimed
    void update() {
        try {
            if (hasChosen) {
                claimFile();
            } else if (isMaster && saves.hasPoints()) {
                choose();
            }
        } catch (IOException taken) {
            throw new IllegalArgumentException(taken.getMessage(), taken);
        }
    }

    public void promoted() {
        isMaster = true;
        isPromoted = true;
        choose();
    }

    public void demoted() {
        isMaster = false;
        isPromoted = false;
        mark(false);
    }

    /// A master in this folder has claimed its files by now, even if it started later.
    void beforeFullSync() {
        choose();
        awaitsFirstSync = false;
    }

    /// Whether the server has changed to an own file that does not exist yet.
    public boolean lacksOwnFile() {
        return awaitsFirstSync && !disk.exists(saves.file());
    }

    /// A replica that starts before its master can resume from the shared file, where an empty folder would have got a full
    /// sync. That writes no snapshot, so a save takes its place.
    public void synchronizedWithMaster() {
        choose();
        if (awaitsFirstSync) {
            saves.schedule();
        }
        awaitsFirstSync = false;
    }

    void beforeSave() {
        avoidOthers();
        if (isMaster || usesOwnFile()) {
            choose();
        }
        if (isPromoted) {
            mark(true);
        }
    }

    /// A save, a sync or a promotion cannot be refused, so the server takes another file if it must.
    private void choose() {
        avoidOthers();
        if (!tryToClaim()) {
            changeToOwnFile("Another server uses " + saves.file());
            tryToClaim();
        }
    }

    private boolean tryToClaim() {
        return Background.failureOf(this::claimFile).isEmpty();
    }

    private void claimFile() throws IOException {
        if (saves.hasFileName()) {
            claim.take(saves.file());
        } else {
            claim.release();
        }
        hasChosen = true;
    }

    /// Changes `dbfilename` if another server uses the snapshot, or any program has written it since this one started. Only
    /// a claim, or a user's file in its place, makes the server leave its own file: the next start would return to that one.
    void avoidOthers() {
        Path file = saves.file();
        if (hasChosen || !saves.hasFileName()) {
            return;
        }
        if (isTakenByAnother() || !usesOwnFile() && isNeededByAnother(file)) {
            changeToOwnFile("Another server uses " + file);
        } else if (usesOwnFile() ? awaitsFirstSync && isUsersFile(file) : others.wasReplaced(file)) {
            changeToOwnFile(file + " has been replaced or created by another program");
        }
    }

    /// For a master, an AOF with another name may just be the one that it used before.
    private boolean isNeededByAnother(Path file) {
        return others.isPairedWithForeignAof(file) || !isMaster && others.isPairedWithOtherAofName(file);
    }

    /// @param reason the beginning of the sentence in the log
    void changeToOwnFile(String reason) {
        Path own = ownFile(port.getAsInt());
        saves.cancel("the server changes its dbfilename");
        saves.rename(own.getFileName().toString());
        order.leaveSnapshot();
        awaitsFirstSync = true;
        if (!disk.exists(own)) {
            mark(false); // The user may have moved a marked file away.
        }
        notices.warning("%s, so this server has changed its dbfilename to %s".formatted(reason, own.getFileName()));
    }

    /// The next save or full sync in the folder makes the change durable.
    private void mark(boolean isWanted) {
        if (usesOwnFile() && isMarked(saves.file()) != isWanted) {
            Path mark = markOf(saves.file());
            Background.failureOf(isWanted ? () -> disk.create(mark).close() : () -> disk.delete(mark))
                    .ifPresent(failed -> notices.warning("Can't update %s: %s".formatted(mark, failed.getMessage())));
        }
    }

    boolean isMarked(Path file) {
        return disk.exists(markOf(file));
    }

    private static Path markOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".master");
    }

    boolean isTakenByAnother() {
        return saves.hasFileName() && claim.isTakenByAnother(saves.file());
    }

    boolean usesOwnFile() {
        return saves.file().getFileName().toString().matches(".*" + portPattern(port.getAsInt()) + "\\.rdb");
    }

    /// The own file of an earlier run, if the settings name the shared one.
    Optional<Path> earlierOwnFile() {
        return !saves.hasFileName() || usesOwnFile() ? Optional.empty()
                : Optional.of(ownFile(port.getAsInt())).filter(disk::exists);
    }

    /// The own file that a server on that port has saved, or else the first free name.
    Path ownFile(int serverPort) {
        Optional<Path> saved = searchedNames(serverPort).filter(file -> disk.exists(file) && !isUsersFile(file)).findFirst();
        return saved.orElseGet(() -> ownNames(serverPort).filter(this::isAvailable).filter(file -> !disk.exists(file))
                .findFirst().orElseThrow());
    }

    /// The names to which an earlier run may have changed, whether it has saved there or not.
    List<Path> earlierOwnNames() {
        return usesOwnFile() ? List.of() : searchedNames(port.getAsInt()).toList();
    }

    /// Goes beyond the first free name, because the user may have deleted a backup that had it.
    private Stream<Path> searchedNames(int serverPort) {
        long existing = ownNames(serverPort).takeWhile(disk::exists).count();
        return ownNames(serverPort).limit(existing + SEARCHED_NAMES).filter(this::isAvailable);
    }

    /// For `dump.rdb`: `dump-PORT.rdb`, `dump-PORT-2.rdb` and so on. The first may be a user's file, or that of a server
    /// with the same port at another address.
    private Stream<Path> ownNames(int serverPort) {
        String prefix = stem(serverPort) + "-" + serverPort;
        return Stream.iterate(1, number -> number + 1)
                .map(number -> saves.file().resolveSibling(prefix + (number == 1 ? "" : "-" + number) + ".rdb"));
    }

    private boolean isAvailable(Path file) {
        return !file.equals(saves.file()) && !claim.isTakenByAnother(file);
    }

    private boolean isUsersFile(Path file) {
        return disk.exists(file) && !disk.wasEverClaimed(file) && !isMarked(file);
    }

    /// `dump.rdb` for a server that uses its own file, and otherwise each `dump-PORT.rdb` in the folder.
    List<Path> filesOfOthers() {
        String stem = stem(port.getAsInt());
        return usesOwnFile() ? List.of(saves.file().resolveSibling(stem + ".rdb"))
                : others.store().filesBeside(saves.file(), Pattern.quote(stem) + "-\\d{1,5}(-\\d+)?\\.rdb");
    }

    private String stem(int serverPort) {
        return saves.file().getFileName().toString().replaceFirst("(" + portPattern(serverPort) + ")?\\.rdb$", "");
    }

    private static String portPattern(int serverPort) {
        return "-" + serverPort + "(-\\d+)?";
    }

    void release() {
        claim.release();
    }
}
