package readis.server.execution;

/// Where a command comes from. This determines its gates, and whether it is timed separately.
public enum CommandOrigin {

    /// The request of a client.
    CLIENT,

    /// The queue of a transaction, which EXEC runs.
    TRANSACTION,

    /// A script that calls it.
    SCRIPT,

    /// A module that calls it.
    MODULE,

    /// A client that was blocked at a key, which has changed: its command is tried again.
    UNBLOCKED,

    /// XRAY, which traces it for a client. It passes the same gates as a client's request.
    XRAY,

    /// AOF replay.
    AOF,

    /// The replication stream from this replica's master.
    MASTER;

    /// Whether the command runs inside another one. The clock is frozen until the outer command finishes.
    boolean isNested() {
        return this == TRANSACTION || this == SCRIPT || this == MODULE || this == XRAY;
    }
}
