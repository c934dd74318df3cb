package readis.storage;

/// A view of a hash function's [LookupTracer], for programs and solutions of exercise 02a that were written against it.
///
/// @deprecated use [SipHash#tracer]
@Deprecated
@SuppressWarnings("InlineMeSuggester")
public final class TracingHash extends SipHash {

    /// Computes the same hashes as `hashing`, and shares its tracer.
    public TracingHash(SipHash hashing) {
        super(hashing, hashing.tracer());
    }

    public void listen(TableLookup.Listener listener) {
        tracer().listen(listener);
    }

    public void removeListener(TableLookup.Listener listener) {
        tracer().removeListener(listener);
    }

    boolean isTracing() {
        return tracer().isTracing();
    }

    void report(TableLookup lookup) {
        tracer().report(lookup);
    }
}
