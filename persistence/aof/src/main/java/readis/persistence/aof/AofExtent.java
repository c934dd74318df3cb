package readis.persistence.aof;

import java.nio.file.Path;

/// Identifies an AOF and says how long it is. Until a rewrite replaces the base, each write makes it longer.
///
/// @param manifest the file that lists its parts
/// @param base the number of its base, or 0 if it has none
/// @param bytes the size of all parts, including what has not been flushed yet
public record AofExtent(Path manifest, long base, long bytes) {
}
