package readis.protocol;

import java.util.AbstractList;
import java.util.Objects;
import java.util.function.IntFunction;

/// An immutable list that creates an item each time it is read, for long replies that [EncodedReplies] cannot hold: maps
/// and doubles, whose encoding depends on the client's version.
///
/// A garbage collection copies every young object that is still reachable. If the items of a reply existed all at once, a
/// collection during the command would copy them all. Here each is garbage as soon as it is encoded.
public final class LazyList<T> extends AbstractList<T> {

    private final int size;
    private final IntFunction<T> itemAt;

    /// @param itemAt must return equal items for an index, whatever commands run later
    public LazyList(int size, IntFunction<T> itemAt) {
        this.size = size;
        this.itemAt = itemAt;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public T get(int index) {
        return itemAt.apply(Objects.checkIndex(index, size));
    }
}
