package readis.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// A list of listeners, in which those whose feature is off can be skipped.
///
/// The lists that it returns never change, so a listener may be added or removed while an event is delivered.
///
/// Owned by the command thread.
final class SkippableListeners<T> {

    private record Entry<T>(T listener, BooleanSupplier isNeeded) {
    }

    private final List<Entry<T>> entries = new ArrayList<>();
    private List<T> all = new ArrayList<>();
    private List<T> needed = all;

    void add(T listener, BooleanSupplier isNeeded) {
        entries.add(new Entry<>(listener, isNeeded));
        relist();
    }

    void removeIf(Predicate<T> isGone) {
        entries.removeIf(entry -> isGone.test(entry.listener()));
        relist();
    }

    private void relist() {
        all = select(_ -> true);
        skipNone();
    }

    List<T> all() {
        return all;
    }

    /// The listeners that are not skipped.
    List<T> needed() {
        return needed;
    }

    /// Evaluates each listener's condition once, and skips it from now on if that is false.
    void skipUnneeded() {
        needed = select(entry -> entry.isNeeded().getAsBoolean());
    }

    void skipNone() {
        needed = all;
    }

    private List<T> select(Predicate<Entry<T>> isWanted) {
        List<T> selected = new ArrayList<>();
        for (Entry<T> entry : entries) {
            if (isWanted.test(entry)) {
                selected.add(entry.listener());
            }
        }
        return selected;
    }
}
