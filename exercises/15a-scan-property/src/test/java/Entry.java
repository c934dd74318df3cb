import module java.base;

/// A key, its value, and the time in milliseconds after which it counts as missing.
class Entry {
    static final long NEVER = Long.MAX_VALUE;

    private final String key;
    private final String value;
    private final long deadline;
    private long lastUse;

    Entry(String key, String value, long deadline) {
        this.key = key;
        this.value = value;
        this.deadline = deadline;
    }

    String key() {
        return key;
    }

    String value() {
        return value;
    }

    long deadline() {
        return deadline;
    }

    void markUsed(long time) {
        lastUse = time;
    }

    long lastUse() {
        return lastUse;
    }

    /// An estimate, including the objects around the key and the value.
    long bytes() {
        return key.length() + value.length() + 200;
    }

    /// The command that creates this entry, whenever it runs.
    List<String> asCommand() {
        return deadline == NEVER
                ? List.of("SET", key, value)
                : List.of("SET", key, value, "PXAT", String.valueOf(deadline));
    }
}
