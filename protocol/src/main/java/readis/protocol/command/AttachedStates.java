package readis.protocol.command;

import java.util.Arrays;
import java.util.function.Predicate;
import readis.protocol.command.Session.Attachment;

/// The modules' state for one client. There are so few entries that a linear search is fastest.
///
/// Owned by the command thread.
final class AttachedStates {

    private record Attached(Attachment<?> attachment, Object state) {
    }

    private Attached[] all = new Attached[0];

    /// The state of `attachment`, created on first use.
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    <T> T get(Attachment<T> attachment) {
        for (Attached attached : all) {
            if (attached.attachment == attachment) {
                return (T) attached.state;
            }
        }
        T state = attachment.initial().get();
        all = Arrays.copyOf(all, all.length + 1);
        all[all.length - 1] = new Attached(attachment, state);
        return state;
    }

    /// Removes the state of each attachment that `isGone`.
    void remove(Predicate<Attachment<?>> isGone) {
        all = Arrays.stream(all).filter(attached -> !isGone.test(attached.attachment)).toArray(Attached[]::new);
    }
}
