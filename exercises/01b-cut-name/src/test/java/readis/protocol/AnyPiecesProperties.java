package readis.protocol;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Provide;
import readis.kit.Task;

/// Law PRO-2 on your decoder, with a few words that repeat often, as in most real traffic.
@Task(value = 2, only = {"requestsAreTheSameInAnyPieces", "typedLinesAreTheSameInAnyPieces"})
class AnyPiecesProperties extends ChunkingProperties {

    @Override
    @Provide
    Arbitrary<List<Request>> requests() {
        return Arbitraries.of("GET", "SET", "k").list().ofMinSize(1).ofMaxSize(3)
                .map(words -> Request.of(words.toArray(String[]::new))).list().ofMinSize(2).ofMaxSize(4);
    }
}
