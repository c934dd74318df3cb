package readis.replication;

import java.util.List;
import java.util.Locale;
import readis.protocol.command.Directive;

/// The replication settings that concern sockets and files.
///
/// @param load when a replica parses a snapshot straight from the socket: `swapdb` always, `on-empty-db` if it has no keys,
///     `disabled` never
/// @param savesPackets whether Nagle's algorithm is enabled on replica connections
/// @param deletesFiles whether a server without persistence deletes the RDB files of full syncs
/// @param ignoresDisk whether a replica keeps applying writes that it cannot persist
public record TransferSettings(Directive<String> load, Directive<Boolean> savesPackets,
        Directive<Boolean> deletesFiles, Directive<Boolean> ignoresDisk) {

    private static final String ON_EMPTY = "on-empty-db";
    private static final String SWAP = "swapdb";
    private static final List<String> LOADS = List.of("disabled", ON_EMPTY, SWAP);

    /// Whether a replica parses the snapshot straight from the socket.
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
