package readis.judge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The clients of exercise 16c, which number their commands and repeat them.
///
/// Each has keys of its own and one command at a time, so the reply of an `INCR` or a `GETSET` is known in advance. Their
/// pushes go to the shared list, where [History] sees each as one operation from its first attempt to its first reply.
final class RepeatingClients {

    private static final int CLIENTS = 6;
    private static final int BUSY_CLIENTS = 3;
    /// A late copy is of one of so many latest commands.
    private static final int REMEMBERED = 4;
    private static final long RETRY_MS = 100;
    private static final List<Kind> SMALL = List.of(Kind.PUSH, Kind.INCR, Kind.GETSET);

    enum Kind { PUSH, INCR, GETSET, LARGE_GETSET }

    /// One numbered command.
    private static final class Call {

        final Request request;
        /// For a push, it is empty until the first reply.
        Optional<Reply> expected = Optional.empty();
        Optional<Operation> push = Optional.empty();
        Optional<Operation> firstReply = Optional.empty();

        Call(Request request) {
            this.request = request;
        }
    }

    private static final class Client {

        final long id;
        /// The latest last.
        final List<Call> calls = new ArrayList<>();
        long number;
        long counter;
        Reply value = Reply.NULL;

        Client(long id) {
            this.id = id;
        }

        boolean mayContinue() {
            return calls.isEmpty() || calls.getLast().firstReply.isPresent();
        }
    }

    private final World world;
    private final History history;
    private final RandomGenerator random;
    private final List<Client> clients = LongStream.rangeClosed(1, CLIENTS).mapToObj(Client::new).toList();

    RepeatingClients(World world, History history, RandomGenerator random) {
        this.world = world;
        this.history = history;
        this.random = random;
    }

    /// A client that has a reply may act as if the reply had been lost.
    void sendAny(Node node) {
        Client client = clients.get(random.nextInt(CLIENTS));
        if (client.calls.isEmpty() || (client.mayContinue() && random.nextBoolean())) {
            begin(client, SMALL.get(random.nextInt(SMALL.size())), node);
        }
        boolean isLate = random.nextInt(5) == 0;
        attempt(client, isLate ? client.calls.get(random.nextInt(client.calls.size())) : client.calls.getLast(), node);
    }

    /// Each client repeats its latest command, and then shows with an `INCR` that nothing ran twice.
    void expectReplies(List<Node> quorum) {
        complete(clients.stream().filter(client -> !client.calls.isEmpty()).toList(), quorum);
        clients.forEach(client -> begin(client, Kind.INCR, quorum.getFirst()));
        complete(clients, quorum);
    }

    void keepBusy(Kind kind, int commands, List<Node> quorum) {
        List<Client> busy = clients.subList(0, BUSY_CLIENTS);
        for (int sent = 0; sent < commands; sent += BUSY_CLIENTS) {
            Node leader = world.nodes.get(world.clients.leader);
            busy.stream().filter(Client::mayContinue).forEach(client -> begin(client, kind, leader));
            busy.forEach(client -> attempt(client, client.calls.getLast(), leader));
            if (!world.runUntil(() -> busy.stream().allMatch(Client::mayContinue), 2 * RETRY_MS)) {
                complete(busy, quorum);
            }
        }
    }

    /// Repeats the latest command of each client at all nodes, until one of these attempts gets a reply.
    private void complete(List<Client> all, List<Node> nodes) {
        for (Client client : all) {
            List<Operation> attempts = new ArrayList<>();
            long start = world.now();
            do {
                if (world.now() - start >= Expectations.PROGRESS_MS) {
                    throw new Violation("progress",
                            "%s is still unacknowledged, despite retries at a majority of nodes since %s"
                            .formatted(attempts.getFirst().command, Labels.time(start)));
                }
                nodes.forEach(node -> attempts.add(attempt(client, client.calls.getLast(), node)));
            } while (!world.runUntil(() -> attempts.stream().anyMatch(Operation::isAcknowledged), RETRY_MS));
        }
    }

    private void begin(Client client, Kind kind, Node node) {
        client.number += 1 + random.nextInt(2);
        Bytes value =
                kind == Kind.LARGE_GETSET ? Clients.largeValue(random) : Bytes.of("c" + client.id + "-" + client.number);
        List<Bytes> words = new ArrayList<>(Request.of(Numbered.WORD, "" + client.id, "" + client.number).words());
        words.addAll(switch (kind) {
            case PUSH -> List.of(Bytes.of("RPUSH"), Bytes.of(History.KEY), value);
            case INCR -> List.of(Bytes.of("INCR"), Bytes.of("counter" + client.id));
            case GETSET, LARGE_GETSET -> List.of(Bytes.of("GETSET"), Bytes.of("value" + client.id), value);
        });
        Call call = new Call(Request.of(words));
        switch (kind) {
            case PUSH -> {
                Operation push = new Operation(Operation.Type.PUSH, new Command(0, 0, false, words), node.id, world.now());
                history.sent(push);
                call.push = Optional.of(push);
            }
            case INCR -> call.expected = Optional.of(Reply.integer(++client.counter));
            case GETSET, LARGE_GETSET -> {
                call.expected = Optional.of(client.value);
                client.value = Reply.bulk(value);
            }
        }
        client.calls.add(call);
        if (client.calls.size() > REMEMBERED) {
            client.calls.removeFirst();
        }
    }

    private Operation attempt(Client client, Call call, Node node) {
        return world.clients.send(Operation.Type.NUMBERED, call.request, node, attempt -> {
            if (attempt.isAcknowledged() && call.equals(client.calls.getLast())) {
                check(call, attempt);
            }
        });
    }

    private void check(Call call, Operation attempt) {
        if (call.expected.isEmpty()) {
            call.expected = attempt.reply;
            Operation push = call.push.orElseThrow();
            push.reply = attempt.reply;
            push.answeredAt = attempt.answeredAt;
            history.answered(push);
        } else if (!call.expected.equals(attempt.reply)) {
            String claim = call.firstReply.isPresent() ? "two attempts of one command got different replies"
                    : "if each command of this client has run once, the reply is " + Labels.of(call.expected);
            throw history.violation("exactly once", claim, call.firstReply.orElse(attempt), attempt);
        }
        call.firstReply = call.firstReply.or(() -> Optional.of(attempt));
    }
}
