package readis.server.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import readis.protocol.Reply;

/// A student's server with a thread per client, which knows SET, GET, INCR, MULTI and EXEC.
final class ThreadedServer implements Program {

    enum Locking { NONE, PER_COMMAND, PER_REQUEST }

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private final Locking locking;
    private final Lock lock = new ReentrantLock(true);
    private final Map<String, String> data = new ConcurrentHashMap<>();
    private final ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(Target.ADDRESS, 0));

    ThreadedServer(Locking locking) throws IOException {
        this.locking = locking;
        Thread.ofPlatform().daemon().start(this::acceptNext);
    }

    private void acceptNext() {
        try (Link client = new Link(listener.accept())) {
            Thread.ofPlatform().daemon().start(this::acceptNext);
            serve(client);
        } catch (IOException closed) {
            // The check is over.
        }
    }

    private void serve(Link client) {
        List<Received> transaction = new ArrayList<>();
        while (client.hasInput(Deadline.after(IDLE_TIMEOUT))) {
            Received request = client.receive(Deadline.after(IDLE_TIMEOUT));
            Reply reply = lockedIf(Locking.PER_REQUEST, () -> answer(request, transaction));
            client.send(Resp.encode(reply), Deadline.after(IDLE_TIMEOUT));
        }
    }

    /// @param transaction MULTI and the queued commands; empty outside a transaction
    private Reply answer(Received request, List<Received> transaction) {
        if (request.isCommand("EXEC")) {
            List<Reply> replies = transaction.stream().skip(1).map(this::run).toList();
            transaction.clear();
            return new Reply.Array(replies);
        }
        if (transaction.isEmpty() && !request.isCommand("MULTI")) {
            return run(request);
        }
        transaction.add(request);
        return transaction.size() == 1 ? Reply.OK : Reply.simple("QUEUED");
    }

    private Reply run(Received command) {
        String key = command.word(1);
        return lockedIf(Locking.PER_COMMAND, () -> switch (command.word(0)) {
            case "GET" -> Resp.bulk(data.get(key));
            case "SET" -> {
                data.put(key, command.word(2));
                yield Reply.OK;
            }
            case "INCR" -> increment(key);
            default -> Reply.integer(0);
        });
    }

    /// Yields where a student's server might print, so that the race shows on a single core too.
    @SuppressWarnings("ThreadPriorityCheck")
    private Reply increment(String key) {
        long next = Long.parseLong(data.getOrDefault(key, "0")) + 1;
        if (locking == Locking.NONE) {
            Thread.yield();
        }
        data.put(key, String.valueOf(next));
        return Reply.integer(next);
    }

    private Reply lockedIf(Locking level, Supplier<Reply> work) {
        if (locking != level) {
            return work.get();
        }
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int port() {
        return listener.socket().getLocalPort();
    }

    @Override
    public OptionalInt exitStatus() {
        return OptionalInt.empty();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
