package readis.security;

import java.util.List;

/// Whether a command reads the value of a key, changes it, or both. A command that does neither, such as EXISTS, only
/// asks whether the key is there.
record KeyAccess(boolean reads, boolean writes) {

    static final KeyAccess READ = new KeyAccess(true, false);
    static final KeyAccess WRITE = new KeyAccess(false, true);
    static final KeyAccess BOTH = new KeyAccess(true, true);

    /// The access that a key specification's flags require.
    static KeyAccess of(List<String> flags) {
        return new KeyAccess(flags.contains("access"),
                flags.contains("insert") || flags.contains("update") || flags.contains("delete"));
    }

    /// Whether this access includes `wanted`.
    boolean covers(KeyAccess wanted) {
        return (reads || !wanted.reads) && (writes || !wanted.writes);
    }

    KeyAccess and(KeyAccess more) {
        return new KeyAccess(reads || more.reads, writes || more.writes);
    }

    /// How a rule with this access begins: `~`, `%R~` or `%W~`.
    String prefix() {
        return this.equals(BOTH) ? "~" : reads ? "%R~" : "%W~";
    }
}
