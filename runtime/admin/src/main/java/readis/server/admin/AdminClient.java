package readis.server.admin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.server.client.Client;
import readis.server.client.ClientConnection;
import readis.server.process.Log;

/// A client that lasts for one HTTP request. It runs commands sequentially as the admin user, and other clients are served
/// between them.
///
/// [#ask], [#submit] and [#close] are called on the thread of the HTTP request, everything else on the command thread.
final class AdminClient implements ClientConnection, AutoCloseable {

    private static final Log LOG = Log.of(AdminClient.class);
    private static final Bytes NAME = Bytes.of("admin-page");
    private static final long TIMEOUT_SECONDS = 10;

    /// Commands that are run one after the other, and their replies so far.
    private record Batch(List<Request> requests, List<Reply> replies, CompletableFuture<List<Reply>> answer) {

        boolean isOver() {
            return replies.size() == requests.size();
        }
    }

    /// How far the latest command has come. A timeout cancels one that is still queued or paused, and ends the wait
    /// of one that is blocked on a key.
    private enum Progress { WAITING, STARTED, BLOCKED, CANCELLED }

    private final AtomicReference<Progress> progress = new AtomicReference<>(Progress.WAITING);
    private final AdminServices services;
    private final String address;
    private final boolean isTyped;
    private Optional<Client> client = Optional.empty();
    private Optional<Batch> running = Optional.empty();

    /// @param address of the browser, as CLIENT LIST shows it
    /// @param isTyped whether a person typed the commands; a page's own queries do not count as key accesses
    AdminClient(AdminServices services, String address, boolean isTyped) {
        this.services = services;
        this.address = address;
        this.isTyped = isTyped;
    }

    /// Runs a command and waits for its reply.
    ///
    /// @throws AdminException on timeout
    Reply ask(Object... words) {
        return ask(List.of(request(words))).getFirst();
    }

    /// Builds a request from [Bytes], or from the string form of other objects.
    static Request request(Object... words) {
        return Request.of(Arrays.stream(words).map(word -> word instanceof Bytes bytes ? bytes
                : Bytes.of(String.valueOf(word))).toList());
    }

    /// Runs several commands in their order, and waits for all replies.
    ///
    /// @throws AdminException on timeout
    List<Reply> ask(List<Request> requests) {
        return requests.isEmpty() ? List.of() : awaited(submit(requests));
    }

    /// Hands at least one command to the command thread. The answer completes when that thread sends its replies, so only
    /// after the AOF has been written (law PER-20).
    CompletableFuture<List<Reply>> submit(List<Request> requests) {
        Batch batch = new Batch(requests, new ArrayList<>(), new CompletableFuture<>());
        progress.set(Progress.WAITING);
        services.queue().add(() -> begin(batch));
        return batch.answer();
    }

    private <T> T awaited(CompletableFuture<T> answer) {
        try {
            return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            if (progress.get() == Progress.BLOCKED) {
                throw new AdminException(AdminException.UNAVAILABLE, ("The console ended the wait after %s seconds "
                        + "without data. To wait longer, use ./readis cli or redis-cli.").formatted(TIMEOUT_SECONDS));
            }
            String outcome = progress.compareAndSet(Progress.WAITING, Progress.CANCELLED)
                    ? "The command was cancelled before it started, and has no effect."
                    : "The command has started, and may still take effect.";
            throw new AdminException(AdminException.UNAVAILABLE, "The server has not answered for %s seconds. %s"
                    .formatted(TIMEOUT_SECONDS, isTyped ? outcome : "It is busy or paused."));
        } catch (ExecutionException failed) {
            throw new AdminException(AdminException.UNAVAILABLE, failed.getCause().getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AdminException(AdminException.UNAVAILABLE, "The server is shutting down.");
        }
    }

    /// The number of commands that the admin pages have run automatically.
    long ownCommands() {
        return services.commands().sum();
    }

    /// The ids of the next `count` clients that connected after the one called `id`.
    List<Long> clientsAfter(long id, int count) {
        return onCommandThread(() -> {
            // If there are none, no command follows that would notice that the pages are locked.
            services.settings().checkUser(services.security());
            return services.clients().clients().all().stream().map(Client::id)
                    .filter(other -> other > id).limit(count).toList();
        });
    }

    /// The command that `request` calls, even if `rename-command` gave it another name.
    Optional<Command> commandOf(Request request) {
        return onCommandThread(() -> services.table().find(request));
    }

    private <T> T onCommandThread(Supplier<T> query) {
        return awaited(new CompletableFuture<T>().completeAsync(query, services.queue()::add));
    }

    /// The number that selects the client's current database. Inside a namespace, that is always 0.
    int database() {
        return isConfined() ? 0 : client.map(connected -> connected.session().database()).orElse(0);
    }

    /// How many databases the client can select.
    int databases() {
        return onCommandThread(() -> isConfined() ? 1 : services.keyspace().databases().size());
    }

    private boolean isConfined() {
        return client.filter(connected -> connected.session().isConfined()).isPresent();
    }

    private void begin(Batch batch) {
        running = Optional.of(batch);
        try {
            if (client.isEmpty()) {
                connect();
            }
            goOn();
        } catch (IllegalArgumentException refused) {
            fail(refused.getMessage());
        }
    }

    private void connect() {
        services.settings().checkUser(services.security());
        Client connected = services.clients().lifecycle().connect(this);
        client = Optional.of(connected);
        connected.state().rename(NAME);
        if (!isTyped) {
            connected.state().observe();
        }
        services.security().actAs(connected.session(), services.settings().userName());
    }

    /// Runs the next command. An unexpected failure is logged, as for any client.
    private void goOn() {
        if (running.isEmpty() || client.isEmpty() || services.clients().stopping().getAsBoolean()) {
            return;
        }
        try {
            Batch batch = running.get();
            run(batch.requests().get(batch.replies().size()));
        } catch (UnrecoverableException end) {
            throw end;
        } catch (RuntimeException bug) {
            LOG.warning("A request to the admin pages could not be served. This is a bug of Readis:", bug);
            fail("The command could not be run. See the server log for the cause.");
        }
    }

    /// A command that blocks the client, or that a pause postpones, is answered by [#reply] or [#resume].
    private void run(Request request) {
        if (progress.compareAndExchange(Progress.WAITING, Progress.STARTED) == Progress.CANCELLED) {
            return;
        }
        Client asking = client.orElseThrow();
        services.clients().lifecycle().received(asking);
        Optional<Reply> refusal = isTyped ? Optional.empty() : refusal(asking.session(), request);
        Reply reply = refusal.orElseGet(() -> services.clients().requests().handle(asking.session(), request));
        if (asking.state().isPostponed()) {
            progress.set(Progress.WAITING);
        } else if (!waits(asking)) {
            services.commands().add(isTyped || refusal.isPresent() ? 0 : 1);
            reply(reply);
        } else if (waitsForAKey(request)) {
            progress.set(Progress.BLOCKED);
        }
    }

    /// SHUTDOWN also blocks its client, but goes on without it.
    private boolean waitsForAKey(Request request) {
        return services.table().find(request).filter(command -> command.has(CommandFlag.BLOCKING)).isPresent();
    }

    /// A page's own queries are checked in advance, so that polling fills neither ACL LOG nor the error counters.
    private Optional<Reply> refusal(Session session, Request request) {
        return services.table().find(request)
                .map(command -> services.security().permissions().dryRun(session, command, request))
                .orElseGet(() -> Optional.of(Errors.unknownCommand(request)));
    }

    private static boolean waits(Client asking) {
        return asking.session().isBlocked() || asking.state().isPostponed();
    }

    @Override
    public void reply(Reply reply) {
        client.ifPresent(asking -> asking.state().runsCommand(false));
        if (running.isEmpty() || client.filter(AdminClient::waits).isPresent()) {
            return;
        }
        Batch batch = running.get();
        batch.replies().add(reply);
        if (batch.isOver()) {
            running = Optional.empty();
            services.clients().clients().holdReply(() -> batch.answer().complete(List.copyOf(batch.replies())));
        } else {
            services.queue().add(this::goOn);
        }
    }

    @Override
    public void resume() {
        client.flatMap(asking -> asking.state().takePostponed()).ifPresent(_ -> services.queue().add(this::goOn));
    }

    private void fail(String reason) {
        running.ifPresent(batch -> batch.answer().completeExceptionally(new IllegalStateException(reason)));
        running = Optional.empty();
    }

    @Override
    public String address() {
        return address;
    }

    /// The HTTP request is over, or CLIENT KILL ends it.
    @Override
    public void close() {
        services.queue().add(this::disconnect);
    }

    private void disconnect() {
        fail("This page was disconnected from the server.");
        client.ifPresent(services.clients().lifecycle()::disconnect);
        client = Optional.empty();
    }
}
