package readis.testing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.server.client.ClientState;

/// Sees each request before the server does: logs it, and applies the faults of the network, which are delays and closed
/// connections.
///
/// Used by the command thread, by timers and by tests.
final class RequestInterceptor implements Gate {

    private static final Set<String> REPLICATION = Set.of("psync", "sync", "replconf");
    private static final Pattern SENTINEL_NAME = Pattern.compile("sentinel-\\p{XDigit}{8}-(cmd|pubsub)");

    /// A client's last request. A postponed request is retried as the same instance.
    private static final Session.Attachment<AtomicReference<Request>> LAST = new Session.Attachment<>(AtomicReference::new);

    private final CommandLog log;
    private final Consumer<Session> resume;
    private final List<Gate> faults = new ArrayList<>();
    /// The delayed clients, each with the number of its delay, by which an outdated timer is recognized.
    private final Map<Session, Long> delayed = new LinkedHashMap<>();
    private long delays;
    private long commonDelayMillis;

    /// @param resume retries a client's postponed request, without waiting for it
    RequestInterceptor(CommandLog log, Consumer<Session> resume) {
        this.log = log;
        this.resume = resume;
    }

    /// False for the traffic of replicas, sentinels and the admin pages.
    static boolean isApplication(Session session, Command command) {
        ClientState client = ClientState.of(session);
        return !REPLICATION.contains(command.name()) && !client.isObserver()
                && !SENTINEL_NAME.matcher(client.name().toString()).matches();
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public synchronized Verdict check(Session session, Command command, Request request) {
        boolean isRetry = session.attached(LAST).getAndSet(request) == request;
        if (isRetry || !isApplication(session, command)) {
            return Verdict.PASS;
        }
        log.add(command, request);
        return faults.stream().map(fault -> fault.check(session, command, request))
                .filter(verdict -> !(verdict instanceof Verdict.Pass)).findFirst()
                .orElseGet(() -> commonDelayMillis > 0 ? delay(session, commonDelayMillis) : Verdict.PASS);
    }

    synchronized void add(Gate fault) {
        faults.addFirst(fault);
    }

    synchronized void delayAll(long millis) {
        commonDelayMillis = millis;
    }

    synchronized Verdict delay(Session session, long millis) {
        long number = ++delays;
        delayed.put(session, number);
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> release(session, number));
        return Verdict.POSTPONE;
    }

    private synchronized void release(Session session, long number) {
        if (delayed.remove(session, number)) {
            resume.accept(session);
        }
    }

    /// Removes the faults and releases the delayed requests. Closing their connections would not get rid of them: Lettuce,
    /// for one, reconnects and sends them again.
    synchronized void clear() {
        faults.clear();
        commonDelayMillis = 0;
        delayed.keySet().forEach(resume);
        delayed.clear();
    }
}
