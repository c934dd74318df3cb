package readis.persistence.snapshot;

import java.io.IOException;

/// A snapshot has failed for lack of memory, not because of the disk.
final class HeapFullException extends IOException {

    HeapFullException() {
        super("Out of memory. Raise the heap limit (-Xmx in READIS_JAVA_OPTS) or set maxmemory.");
    }
}
