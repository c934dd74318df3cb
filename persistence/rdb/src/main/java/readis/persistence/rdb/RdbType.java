package readis.persistence.rdb;

import java.util.Optional;

/// What kind of value follows, and in which form: one byte before each entry. Redis never reuses a number, but Valkey
/// has its own from 22 on: see [RdbVersion].
///
/// Redis's names: `RDB_TYPE_STRING` and so on, in `rdb.h`.
public enum RdbType {
    STRING(0, "string"),
    LIST(1, "list of strings"),
    SET(2, "set of strings"),
    SORTED_SET(3, "sorted set, scores as text"),
    HASH(4, "hash of strings"),
    SORTED_SET_2(5, "sorted set, binary scores"),
    MODULE_1(6, "module value (Redis 4.0 pre-release)"),
    MODULE(7, "module value"),
    HASH_ZIPMAP(9, "hash in a zipmap"),
    LIST_ZIPLIST(10, "list in a ziplist"),
    SET_INTSET(11, "set in an intset"),
    SORTED_SET_ZIPLIST(12, "sorted set in a ziplist"),
    HASH_ZIPLIST(13, "hash in a ziplist"),
    LIST_QUICKLIST(14, "list of ziplists"),
    STREAM(15, "stream"),
    HASH_LISTPACK(16, "hash in a listpack"),
    SORTED_SET_LISTPACK(17, "sorted set in a listpack"),
    LIST_QUICKLIST_2(18, "list of listpacks"),
    STREAM_2(19, "stream with counts"),
    SET_LISTPACK(20, "set in a listpack"),
    STREAM_3(21, "stream with counts and active times"),
    MORTAL_HASH_1(22, "hash with field TTLs (Redis 7.4 pre-release)"),
    MORTAL_HASH_LISTPACK_1(23, "hash with field TTLs in a listpack (Redis 7.4 pre-release)"),
    MORTAL_HASH(24, "hash with field TTLs"),
    MORTAL_HASH_LISTPACK(25, "hash with field TTLs in a listpack"),
    STREAM_4(26, "stream (Redis 8.6)"),
    STREAM_5(27, "stream (Redis 8.8)"),
    ARRAY(28, "array"),
    VALKEY_HASH_WITH_TTLS(22, "hash with field TTLs (Valkey)");

    private static final RdbType[] BY_CODE = new RdbType[ARRAY.code + 1];

    static {
        for (RdbType type : values()) {
            if (type != VALKEY_HASH_WITH_TTLS) {
                BY_CODE[type.code] = type;
            }
        }
    }

    private final int code;
    private final String meaning;

    RdbType(int code, String meaning) {
        this.code = code;
        this.meaning = meaning;
    }

    /// The type of this number in Redis, if there is one.
    public static Optional<RdbType> of(int code) {
        return code < BY_CODE.length ? Optional.ofNullable(BY_CODE[code]) : Optional.empty();
    }

    /// The byte in the file.
    public int code() {
        return code;
    }

    /// Whether this form of a stream has everything that `earlier` has.
    boolean includes(RdbType earlier) {
        return code >= earlier.code;
    }

    /// What it says, for people.
    public String meaning() {
        return meaning;
    }
}
