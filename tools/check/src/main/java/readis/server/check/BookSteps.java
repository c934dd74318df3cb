package readis.server.check;

import java.util.List;
import java.util.Optional;

/// The steps of the book in which TinyRedis gets what each stage tests.
final class BookSteps {

    /// @param section a page of the book, and the anchor of a heading
    /// @param names the IDs of stages, or the name of a track, which stands for its stages that no other step names
    private record BookStep(String section, List<String> names) {
    }

    private static final List<BookStep> ALL = List.of(
            step("redis-in-one-file.md#step-1-one-client", "jm1", "rg2", "wy1"),
            step("redis-in-one-file.md#step-2-many-clients-one-thread", "zu2"),
            step("redis-in-one-file.md#step-3-understanding-requests", "qq0"),
            step("redis-in-one-file.md#step-4-keys-that-expire", "base"),
            step("01-protocol.md#step-1-a-parser-that-stops-at-any-byte", "net1", "net3"),
            step("01-protocol.md#step-2-an-output-buffer", "network"),
            step("02-storage-keyspace.md#incr-for-your-server", "si4", "lz8", "mk1", "par3", "big2"),
            step("02-storage-collections.md#task-yt23-lists-as-keys", "lists", "rnd1"),
            step("02-storage-sorted-sets.md#task-yt24-sorted-sets-as-keys", "sorted-sets", "rnd2"),
            step("04-transactions.md#step-1-multi-and-exec", "transactions"),
            step("04-transactions.md#step-2-watch", "optimistic-locking", "rnd3"),
            step("05-pubsub.md#step-1-channels", "pub-sub"),
            step("05-pubsub.md#step-3-a-gate", "aw8", "lf1"),
            step("07-persistence.md#step-1-write-the-log", "fm0", "dw4", "pb9", "dc8", "fi1", "ep6"),
            step("07-persistence.md#step-2-replay-the-log", "xz2", "kn2", "all2", "rec1", "cpy3"),
            step("07-persistence.md#truncated-and-corrupt-logs", "rec2"),
            step("07-persistence.md#step-3-fsync", "uj3", "vd9"),
            step("07-persistence.md#step-4-write-a-snapshot", "zg5"),
            step("07-persistence.md#step-5-load-a-snapshot", "persistence"),
            step("08-replication.md#step-1-a-master", "replication", "copies"),
            step("08-replication.md#step-2-a-backlog", "rec3"),
            step("08-replication.md#step-3-the-role", "ye5", "hc6"),
            step("08-replication.md#step-4-the-handshake", "gl7", "eh4", "ju6"),
            step("08-replication.md#step-5-the-snapshot-and-the-stream", "yg4"),
            step("08-replication.md#step-6-acknowledgements-and-what-a-replica-must-not-do", "xv6", "yd3", "rec4", "rec5"),
            step("08-replication.md#step-7-wait", "my8", "tu8", "na2"),
            step("09-cluster.md#step-1-a-keys-slot", "clu1", "clu2"),
            step("09-cluster.md#step-2-moved", "clu3"));

    private BookSteps() {
    }

    /// The path of the stage's step. It is empty for a task, and for what the book does not build, such as streams.
    static Optional<String> of(Stage stage) {
        return naming(stage.id()).or(() -> naming(stage.track().name()));
    }

    private static Optional<String> naming(String name) {
        return ALL.stream().filter(step -> step.names().contains(name)).findFirst().map(step -> "docs/" + step.section());
    }

    private static BookStep step(String section, String... names) {
        return new BookStep(section, List.of(names));
    }
}
