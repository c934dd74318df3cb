package readis.replication;

/// The parts of a snapshot that a backup client requests (`REPLCONF rdb-filter-only`).
public record SnapshotFilter(boolean hasData, boolean hasFunctions) {

    /// Everything, as a replica needs.
    public static final SnapshotFilter ALL = new SnapshotFilter(true, true);
}
