package readis.client;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import readis.protocol.Bytes;

/// The REPL without its terminal: a [Shell] that also takes commands while subscribed, with its prompt and hints.
///
/// Hints need COMMAND DOCS, and the prompt needs INFO. Both are normally sent before the user's first command, and never
/// where they would change the reply to the next one (law CLI-7).
final class ReplSession implements Closeable {

    static final String SUBSCRIBED = "Reading messages... (type a command, or press Ctrl-C to unsubscribe)";

    private final Screen screen;
    private final News news;
    private final Dialogue dialogue;
    private final Documentation documentation;
    private final Shell shell;
    private Optional<ReplConnection> lastOpened = Optional.empty();

    /// A session that is not connected yet.
    ReplSession(Target target, Dialogue.Connector connector, boolean followsRedirections, ReplyFormatter form, Screen screen,
            LongSupplier nanoTime) {
        this.screen = screen;
        news = new News(form, true, true, screen);
        dialogue = new Dialogue(target, address -> open(connector, address), news, followsRedirections);
        documentation = new Documentation(dialogue, this::maySendOwnRequest);
        shell = new Shell(dialogue, form, screen, documentation, nanoTime,
                request -> request.name().equalsIgnoreCase("monitor"));
    }

    private Connection open(Dialogue.Connector connector, Address address) throws IOException {
        // The dialogue reconnects after Ctrl-C, and would then wait for the same server's reply to the login.
        if (wasInterrupted() && documentation.isFetching()) {
            throw new IOException("no reply to COMMAND DOCS");
        }
        ReplConnection opened = new ReplConnection(connector.open(address), news::pushed, dialogue::state);
        lastOpened.filter(_ -> wasInterrupted()).ifPresent(opened::assumeRoleOf);
        lastOpened = Optional.of(opened);
        return opened;
    }

    private Optional<ReplConnection> connection() {
        return lastOpened.filter(_ -> dialogue.isConnected());
    }

    /// Opens a new connection, which ends all subscriptions.
    void connect() {
        dialogue.close();
        dialogue.connect();
    }

    /// Fetches what the hints and the prompt still lack, if that is safe, and returns the prompt. After Ctrl-C it fetches
    /// nothing, because the server may not be replying.
    String nextPrompt() {
        documentation.fetchIfDue();
        if (maySendOwnRequest()) {
            connection().ifPresent(ReplConnection::queryRoleIfDue);
        }
        return connection().map(ReplConnection::prompt).orElse(Prompt.NOT_CONNECTED);
    }

    /// A request would be queued in a transaction, refused to a subscriber, or use up the user's ASKING.
    private boolean maySendOwnRequest() {
        return !wasInterrupted() && !dialogue.isInTransaction() && !isSubscribed()
                && connection().filter(open -> !open.mayHaveOneShotFlag()).isPresent();
    }

    boolean isSubscribed() {
        return connection().filter(ReplConnection::isSubscribed).isPresent();
    }

    /// Does not use the connection, so it may be called while a line is read.
    Hints hints() {
        return new Hints(documentation.known());
    }

    boolean showsHints() {
        return shell.showsHints();
    }

    /// Returns the result of `reading`, and gives `printer` the messages that arrive meanwhile.
    <T> T printingMessages(Consumer<String> printer, Supplier<T> reading) {
        return connection().map(open -> new MessageWatcher(open, news::format, printer).during(reading)).orElseGet(reading);
    }

    /// Runs one line; false if it asks to leave.
    boolean run(String line) {
        boolean wasSubscribed = isSubscribed();
        boolean staying = shell.run(Bytes.of(line));
        if (isSubscribed() && !wasSubscribed) {
            screen.tell(SUBSCRIBED);
        }
        return staying;
    }

    /// Cancels the command that is waiting or repeating. May be called from any thread.
    void interrupt() {
        shell.interrupt();
    }

    boolean wasInterrupted() {
        return shell.wasInterrupted();
    }

    void clearInterrupt() {
        shell.clearInterrupt();
    }

    @Override
    public void close() {
        dialogue.close();
    }
}
