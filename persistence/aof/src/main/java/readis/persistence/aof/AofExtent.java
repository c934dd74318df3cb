package readis.persistence.aof;

/// Identifies an AOF and says how long it is. Until a rewrite replaces the base, each write makes it longer.
///
/// @param base the number of its base, or 0 if it has none
/// @param bytes the size of all parts, including what has not been flushed yet
public record AofExtent(long base, long bytes) {
}
