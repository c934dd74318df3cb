package readis.server.execution;

/// Where a command comes from. That decides which gates it has to pass, and whether its time is counted by itself.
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

    /// XRAY, which runs it for a client and watches: it passes the same gates as a request.
    XRAY,

    /// The AOF: what was done once is done again.
    AOF,

    /// The master of this replica: what was done there is done here.
    MASTER;

    /// Whether the command runs inside another one, for which the time stands still until the outer one is over.
    boolean isNested() {
        return this == TRANSACTION || this == SCRIPT || this == MODULE || this == XRAY;
    }
}
