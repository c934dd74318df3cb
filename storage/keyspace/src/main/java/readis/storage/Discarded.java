package readis.storage;

import java.util.function.ToLongFunction;

/// Things that were removed, and that have not been weighed yet.
///
/// What is removed need not be read, and it probably lies in no cache: to wait for it would take a third of the time of an
/// UNLINK. Sixteen of them together wait at the same time, and so hardly longer than one.
///
/// Even a cast is a look: it asks the object for its class. So things are thrown in here as bare objects.
///
/// Owned by the command thread.
final class Discarded<T> {

    private static final int MOST = 16;
    private static final Object[] NOTHING = new Object[0];

    private Object[] things = NOTHING;
    private int count;
    private long gone;

    /// Takes one more thing, which must be a `T`.
    ///
    /// @param weighing how many bytes a thing takes
    void add(Object thing, ToLongFunction<T> weighing) {
        if (count == MOST) {
            weigh(weighing);
        }
        if (things == NOTHING) {
            things = new Object[MOST];
        }
        things[count++] = thing;
    }

    /// How many bytes have gone since it was last asked.
    long settle(ToLongFunction<T> weighing) {
        weigh(weighing);
        long settled = gone;
        gone = 0;
        return settled;
    }

    @SuppressWarnings("unchecked")
    private void weigh(ToLongFunction<T> weighing) {
        for (int i = 0; i < count; i++) {
            gone += weighing.applyAsLong((T) things[i]);
            things[i] = null;
        }
        count = 0;
    }
}
