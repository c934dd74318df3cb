package readis.protocol.command;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// What the house must know about a command before it runs it. The names, made small, are those that `COMMAND` shows.
public enum CommandFlag {
    /// May change the keyspace: recorded, replicated, refused by a read-only replica.
    WRITE,
    /// Reads keys and changes none.
    READONLY,
    /// May need more memory: refused when memory is used up.
    DENYOOM,
    /// For administrators.
    ADMIN,
    /// About messages.
    PUBSUB,
    /// Not callable from a script.
    NOSCRIPT,
    /// Allowed while the data is being loaded.
    LOADING,
    /// Allowed on a replica that has lost its master.
    STALE,
    /// Refused while a replica loads its master's data beside its own.
    NO_ASYNC_LOADING,
    /// May make its client wait.
    BLOCKING,
    /// Constant or logarithmic time.
    FAST,
    /// Allowed before authentication.
    NO_AUTH,
    /// Not allowed inside a transaction.
    NO_MULTI,
    /// Changes nothing that a client sees, but may have something to replicate. It is no secret, but COMMAND does not tell.
    MAY_REPLICATE,
    /// Not shown to those who watch all commands; what it runs is.
    SKIP_MONITOR,
    /// Works also without keys, though it could have some.
    NO_MANDATORY_KEYS,
    /// Not recorded in the log of slow commands.
    SKIP_SLOWLOG,
    /// Allowed while a script is busy.
    ALLOW_BUSY,
    /// Served by a node of a cluster that is just getting the slot, without ASKING before it.
    ASKING,
    /// Reaches nothing but its client and the keys of that client's database. Derived where
    /// [keys or categories say so][#staysInDatabase], and declared elsewhere; COMMAND does not tell.
    OWN_DATABASE,
    /// Reaches further than its keys and categories say: to other databases, clients or servers. COMMAND does not tell.
    BEYOND_DATABASE,
    /// Brought by a module from a jar. Set when that is loaded, never declared.
    MODULE,
    /// The places of the keys depend on the arguments. Derived from the key specifications, never declared.
    MOVABLEKEYS,
    /// Changes only a module's own data, so a replica without the module may skip it. COMMAND does not report this flag.
    METADATA;

    /// Whether COMMAND tells of it.
    public boolean isTold() {
        return this != MAY_REPLICATE && this != OWN_DATABASE && this != BEYOND_DATABASE && this != METADATA;
    }

    /// Whether a command keeps to its client's database. One that names keys finds them there, and the number of another
    /// database is looked at [where it is read][Session#isConfined()]; one about connections or transactions concerns the
    /// client's own. What else there is may reach everything, until its row says that it does not.
    static boolean staysInDatabase(Set<CommandFlag> flags, List<AclCategory> categories, List<KeySpec> keys) {
        boolean isOwn = hasKey(keys) || categories.contains(AclCategory.CONNECTION)
                || categories.contains(AclCategory.TRANSACTION);
        return isOwn && !flags.contains(ADMIN) && !flags.contains(BEYOND_DATABASE);
    }

    private static boolean hasKey(List<KeySpec> keys) {
        for (KeySpec spec : keys) {
            if (!spec.isNoKey()) {
                return true;
            }
        }
        return false;
    }

    /// The name on the wire.
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
