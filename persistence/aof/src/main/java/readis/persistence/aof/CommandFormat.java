package readis.persistence.aof;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import readis.persistence.FunctionLibraries;
import readis.persistence.ModuleState;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.storage.Value;

/// A snapshot as the commands that make it: what the base of the log is under `aof-use-rdb-preamble no` (Redis:
/// `rewriteAppendOnlyFileRio`).
///
/// Longer than an RDB, and slower to read; but anybody can read it.
final class CommandFormat implements SnapshotFormat {

    private static final int PIECE = 64 * 1024;
    /// A step may write nothing, so a piece is also limited by their number.
    private static final int STEPS_PER_PIECE = 256;
    private static final int NONE = -1;

    private final FunctionLibraries functions;
    private final ModuleState modules;
    private final Optional<Bytes> date;
    private final WireBuffer encoded = new WireBuffer();
    private int selected = NONE;

    /// @param date an annotation that tells when the base was made
    CommandFormat(FunctionLibraries functions, Optional<Bytes> date) {
        this.functions = functions;
        this.modules = functions.modules().forSnapshot();
        this.date = date;
    }

    @Override
    public void begin(Sink sink) {
        date.ifPresent(sink::write);
        for (Bytes source : functions.sources()) {
            write(Request.of(List.of(Bytes.of("FUNCTION"), Bytes.of("LOAD"), source)), sink);
        }
        modules.saved().forEach(command -> write(command, sink));
    }

    @Override
    public Pieces entry(int database, Bytes key, Value value, long deadline, Sink sink) {
        return prepare(database, key, value, deadline).begin(sink);
    }

    @Override
    public Captured capture(int database, Bytes key, Value value, long deadline) {
        return prepare(database, key, value.copy(), deadline);
    }

    private Captured prepare(int database, Bytes key, Value value, long deadline) {
        Pieces pieces = new RequestPieces(ValueRequests.of(key, value, deadline), modules.isEmpty()
                ? Collections.emptyIterator() : modules.saved(database, key).iterator());
        return sink -> {
            select(database, sink);
            pieces.next(sink);
            return pieces;
        };
    }

    @Override
    public Optional<String> failure() {
        return modules.failure();
    }

    private void select(int database, Sink sink) {
        if (database != selected) {
            selected = database;
            write(Request.of("SELECT", String.valueOf(database)), sink);
        }
    }

    @Override
    public void end(Sink sink) {
    }

    private void write(Request request, Sink sink) {
        RequestEncoder.encode(request, encoded);
        sink.write(encoded);
        encoded.clear();
    }

    /// What is left of the commands that make one value.
    private final class RequestPieces implements Pieces {

        private final RequestSource requests;
        private final Iterator<Request> ofModules;

        RequestPieces(RequestSource requests, Iterator<Request> ofModules) {
            this.requests = requests;
            this.ofModules = ofModules;
        }

        @Override
        public boolean isOver() {
            return requests.isOver() && !ofModules.hasNext();
        }

        @Override
        public void next(Sink sink) {
            long enough = sink.length() + PIECE;
            for (int step = 0; step < STEPS_PER_PIECE && !isOver() && sink.length() < enough; step++) {
                if (requests.isOver()) {
                    write(ofModules.next(), sink);
                } else {
                    requests.step(request -> write(request, sink));
                }
            }
        }
    }
}
