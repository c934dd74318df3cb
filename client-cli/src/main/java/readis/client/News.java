package readis.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Prints a [Dialogue]'s events. Pushes appear only at a terminal, since a program could not distinguish them from replies.
final class News implements Dialogue.Listener {

    private final ReplyFormatter form;
    private final boolean atTerminal;
    private final boolean isRepl;
    private final Screen screen;
    private boolean hasNotices;

    News(ReplyFormatter form, boolean atTerminal, boolean isRepl, Screen screen) {
        this.form = form;
        this.atTerminal = atTerminal;
        this.isRepl = isRepl;
        this.screen = screen;
    }

    @Override
    public void pushed(Reply push) {
        if (atTerminal) {
            screen.show(format(push));
        }
    }

    Bytes format(Reply push) {
        return invalidation(push).map(Bytes::of).orElseGet(() -> form.format(push));
    }

    /// Client tracking reports which keys changed; redis-cli gives that a line of its own.
    private static Optional<String> invalidation(Reply push) {
        if (push instanceof Reply.Push(List<Reply> items) && items.size() == 2
                && items.get(0).equals(Reply.bulk("invalidate"))
                && items.get(1) instanceof Reply.Array(List<Reply> keys)) {
            return Optional.of(keys.stream().map(key -> "'" + RawFormat.text(key, "") + "'")
                    .collect(Collectors.joining(", ", "-> invalidate: ", "\n")));
        }
        return Optional.empty();
    }

    @Override
    public void notice(String text) {
        hasNotices = true;
        screen.tell(text);
    }

    /// Whether a problem with the connection was reported, such as a failed AUTH.
    boolean hasNotices() {
        return hasNotices;
    }

    /// A user wants to know which node answers; a program wants only the reply.
    @Override
    public void redirected(Redirection to) {
        if (isRepl) {
            screen.show(to + "\n");
        }
    }
}
