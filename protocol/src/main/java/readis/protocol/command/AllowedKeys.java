package readis.protocol.command;

import readis.protocol.Bytes;

/// The keys that a user may read, or may write. A command needs this for keys that its request does not name, such as the
/// keys with a tag, because the ACL gate cannot check those. Valid while the command runs.
@FunctionalInterface
public interface AllowedKeys {

    AllowedKeys NONE = _ -> false;

    AllowedKeys ALL = new AllowedKeys() {
        @Override
        public boolean contains(Bytes key) {
            return true;
        }

        @Override
        public boolean isEveryKey() {
            return true;
        }
    };

    boolean contains(Bytes key);

    /// Whether no key needs checking.
    default boolean isEveryKey() {
        return false;
    }
}
