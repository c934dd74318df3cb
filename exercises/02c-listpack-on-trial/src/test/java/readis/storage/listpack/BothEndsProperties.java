package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;

/// Backward traversal of a listpack.
class BothEndsProperties {

    /// Traversing with `last` and `previous` visits all entries in reverse order.
    @Property
    void fromTheRightItIsTheSameList(@ForAll("lists") List<Bytes> values) {
        throw new UnsupportedOperationException("02c task 2: Backward traversal gives the reversed list");
    }

    /// The lists to try. What does backward traversal depend on?
    @Provide
    Arbitrary<List<Bytes>> lists() {
        throw new UnsupportedOperationException("02c task 2: Backward traversal gives the reversed list");
    }
}
