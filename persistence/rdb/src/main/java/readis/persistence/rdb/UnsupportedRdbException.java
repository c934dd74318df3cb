package readis.persistence.rdb;

import readis.protocol.Bytes;

/// The bytes may be intact, but hold a format or a feature that Readis cannot represent. No repair will help.
public final class UnsupportedRdbException extends CorruptRdbException {

    private static final long serialVersionUID = 1;

    UnsupportedRdbException(String message) {
        super(message);
    }

    /// @param remedy how to remove `feature` from the key
    static UnsupportedRdbException feature(String feature, String remedy) {
        return new UnsupportedRdbException("Readis does not support %s. On the source server, %s, then try again"
                .formatted(feature, remedy));
    }

    /// The same failure, naming the key that caused it.
    @Override
    public UnsupportedRdbException forKey(Bytes key, long database) {
        return new UnsupportedRdbException(super.forKey(key, database).getMessage());
    }
}
