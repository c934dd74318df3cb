package readis.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.protocol.command.Directive;

/// The settings that apply to a server while it is a replica.
///
/// @param master its master; REPLICAOF updates it
/// @param isReadOnly whether only the master may write
/// @param servesStaleData whether clients are served while there is no link to the master
/// @param priority which replica Sentinel promotes first: the lowest, but never 0
/// @param isAnnounced whether Sentinel reports it to clients
/// @param ignoresMemoryLimit whether only the master evicts
record ReplicaSettings(Directive<Optional<MasterAddress>> master, Directive<Boolean> isReadOnly,
        Directive<Boolean> servesStaleData, Directive<Long> priority, Directive<Boolean> isAnnounced,
        Directive<Boolean> ignoresMemoryLimit, Directive<Boolean> lazyFlush) {

    private static final int HIGHEST_PORT = 65_535;

    static ReplicaSettings defaults() {
        return new ReplicaSettings(
                Directive.words("replicaof", Optional.<MasterAddress>empty(), (text, _) -> address(text),
                        ReplicaSettings::text).formerly("slaveof").immutable().absentWhenEmpty(),
                Directive.yesOrNo("replica-read-only", true).formerly("slave-read-only"),
                Directive.yesOrNo("replica-serve-stale-data", true).formerly("slave-serve-stale-data"),
                Directive.integer("replica-priority", 100, 0, Integer.MAX_VALUE).formerly("slave-priority"),
                Directive.yesOrNo("replica-announced", true),
                Directive.yesOrNo("replica-ignore-maxmemory", true).formerly("slave-ignore-maxmemory"),
                Directive.yesOrNo("replica-lazy-flush", false).formerly("slave-lazy-flush").withoutEffect(
                        "the garbage collector frees the old dataset"));
    }

    private static Optional<MasterAddress> address(String text) {
        String[] words = text.isBlank() ? new String[0] : text.strip().split(" +");
        if (words.length == 0 || words.length == 2 && text.equalsIgnoreCase("no one")) {
            return Optional.empty();
        }
        if (words.length != 2) {
            throw new IllegalArgumentException("wrong number of arguments");
        }
        if (!words[1].matches("[0-9]{1,5}") || Integer.parseInt(words[1]) > HIGHEST_PORT) {
            throw new IllegalArgumentException("Invalid master port");
        }
        return Optional.of(new MasterAddress(words[0], Integer.parseInt(words[1])));
    }

    private static String text(Optional<MasterAddress> master) {
        Function<MasterAddress, String> words = address -> address.host() + " " + address.port();
        return master.map(words).orElse("");
    }

    List<Directive<?>> directives() {
        return Stream.<Directive<?>>of(master, isReadOnly, servesStaleData, priority, isAnnounced, ignoresMemoryLimit,
                lazyFlush).toList();
    }
}
