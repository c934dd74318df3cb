package readis.replication;

import java.util.List;
import java.util.Locale;
import readis.protocol.command.Directive;

/// How sockets and files serve replication, by the names in `redis.conf`.
///
/// @param load whether a replica reads a snapshot while it comes, without its disk: `swapdb` always, `on-empty-db` when it
///     has no data, `disabled` never
/// @param savesPackets whether the system may hold back small pieces of the stream, to send fewer packets
/// @param deletesFiles whether a file with a snapshot is deleted that only replication has needed
/// @param ignoresDisk whether a replica goes on when it cannot write its own files
public record TransferSettings(Directive<String> load, Directive<Boolean> savesPackets,
        Directive<Boolean> deletesFiles, Directive<Boolean> ignoresDisk) {

    private static final String ON_EMPTY = "on-empty-db";
    private static final String SWAP = "swapdb";
    private static final List<String> LOADS = List.of("disabled", ON_EMPTY, SWAP);

    /// Whether a replica reads the snapshot while it comes.
    ///
    /// @param isEmpty whether it has no data so far
    public boolean isDiskless(boolean isEmpty) {
        return servesMeanwhile() || isEmpty && load.value().equals(ON_EMPTY);
    }

    /// Whether clients may be served from the old data set while the new one is read.
    public boolean servesMeanwhile() {
        return load.value().equals(SWAP);
    }

    static TransferSettings defaults() {
        return new TransferSettings(
                Directive.form("repl-diskless-load", "disabled", TransferSettings::load, word -> word)
                        .fixedWhileLoading(),
                Directive.yesOrNo("repl-disable-tcp-nodelay", false),
                Directive.yesOrNo("rdb-del-sync-files", false),
                Directive.yesOrNo("replica-ignore-disk-write-errors", false));
    }

    private static String load(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        if (!LOADS.contains(word)) {
            throw new IllegalArgumentException("argument(s) must be one of the following: " + String.join(", ", LOADS));
        }
        return word;
    }

    List<Directive<?>> directives() {
        return List.of(load, savesPackets, deletesFiles, ignoresDisk);
    }
}
