package readis.persistence.aof;

/// What can happen in one round of an [AofRun].
enum AofEvent {
    /// A write that gives a wrong result if it is replayed twice.
    INCR("INCR a"),
    TRANSACTION("MULTI; INCR b; INCR c; EXEC"),
    SELECT("SELECT the other one of the databases 0 and 1"),
    PING("-- the replication offset advances without a write --"),
    SECOND_PASSES("-- 1000 ms pass --"),
    FSYNC_ENDS("-- a background fsync ends --"),
    BGREWRITEAOF("BGREWRITEAOF"),
    SNAPSHOT_ENDS("-- the running snapshot ends --"),
    AOF_ON("CONFIG SET appendonly yes"),
    AOF_OFF("CONFIG SET appendonly no"),
    BGSAVE("BGSAVE"),
    ALWAYS("CONFIG SET appendfsync always"),
    EVERYSEC("CONFIG SET appendfsync everysec"),
    LARGE_WRITE("APPEND d <1.1 MB>");

    private final String text;

    AofEvent(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
