package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;

/// [BlockedClients] against a model without queues or events: after every step, each blocked client polls, oldest first.
@StatisticsReport(onFailureOnly = true)
class BlockingMachineProperties {

    private static final List<String> KEYS = List.of("a", "b");

    /// A blocked client of the model. `timeout` is a Unix time in ms.
    private record Waiter(int client, String line, long timeout) {

        List<String> keys() {
            List<String> words = List.of(line.split(" "));
            return words.subList(line.startsWith("BTAKE") ? 3 : 2, words.size());
        }
    }

    /// Each line starts with the client's number. Clients 1 and 2 use database 0, client 3 database 1, client 0 either.
    /// Only SWAPDB can fill two keys at once, and then the order is unspecified, so it never meets a wait for two keys.
    @Provide
    Arbitrary<List<String>> scripts() {
        return Arbitraries.oneOf(scripts(List.of("a", "b", "a b", "b a", "a a"), "0 FLUSHALL"),
                scripts(KEYS, "0 SWAPDB 0 1"));
    }

    private static Arbitrary<List<String>> scripts(List<String> awaitedKeys, String onAllKeys) {
        Combinations clients = Combinations.of("1", "2", "3");
        return Arbitraries.frequencyOf(
                Tuple.of(5, any(clients.thenOneOf("BTAKE").thenOneOf("0", "1", "2").thenOneOf("1", "1", "2")
                        .thenOneOf(awaitedKeys))),
                Tuple.of(2, any(clients.thenOneOf("AWAITDEL").thenOneOf("0", "2").thenOneOf(KEYS))),
                Tuple.of(5, any(Combinations.of("0 GROW").thenOneOf(KEYS).thenOneOf("1", "2"))),
                Tuple.of(3, Arbitraries.of("0 PUT a 1", "0 DEL a", "0 DEL b", "0 RENAME a b", "0 RENAME b a", "0 MOVE a 0",
                        "0 MOVE a 1", "0 SELECT 0", "0 SELECT 1", "0 FLUSHDB", onAllKeys, onAllKeys)),
                Tuple.of(2, Arbitraries.of("1 disconnects", "2 disconnects", "0 waits", "0 waits")))
                .list().ofMinSize(1).ofMaxSize(30);
    }

    private static Arbitrary<String> any(Combinations forms) {
        return Arbitraries.of(forms.lines());
    }

    @Property(tries = 400)
    @Law("STO-17")
    void blockedClientsGetWhatPollingInOrderWouldGet(@ForAll("scripts") List<String> script) {
        Real real = new Real();
        Polling model = new Polling();
        for (String step : script) {
            int client = step.charAt(0) - '0';
            String line = step.substring(2);
            if (line.equals("disconnects") || !real.clients.get(client).isBlocked()) {
                assertThat(real.take(client, line)).as("replies after %s", step).isEqualTo(model.take(client, line));
                assertSameWaiters(real, model.waiters);
            }
        }
        Statistics.label("a blocked client was served").collect(model.served > 0)
                .coverage(coverage -> coverage.check(true).percentage(share -> share > 20));
    }

    private static void assertSameWaiters(Real real, List<Waiter> waiters) {
        assertThat(real.blocked.waiting().keySet().stream().map(real.clients::indexOf).toList())
                .as("the waiting clients, in order").isEqualTo(waiters.stream().map(Waiter::client).toList());
        assertThat(real.clients.stream().filter(Session::isBlocked).count()).as("the number of blocked clients")
                .isEqualTo(waiters.size());
        assertThat(real.blocked.nextDeadline()).as("the earliest deadline of a blocked client, in Unix ms")
                .isEqualTo(waiters.stream().mapToLong(Waiter::timeout).min().orElse(Long.MAX_VALUE));
        InfoPage info = new InfoPage();
        real.blocked.report(info);
        assertThat(info.sections().get("Clients")).containsAllEntriesOf(Map.of(
                "blocked_clients", "" + waiters.size(),
                "clients_in_timeout_table", "" + waiters.stream().filter(waiter -> waiter.timeout() < Long.MAX_VALUE)
                        .count(),
                "total_blocking_keys", "" + distinctKeys(waiters.stream()),
                "total_blocking_keys_on_nokey",
                "" + distinctKeys(waiters.stream().filter(waiter -> waiter.line().startsWith("AWAITDEL")))));
    }

    private static long distinctKeys(Stream<Waiter> waiters) {
        return waiters.flatMap(waiter -> waiter.keys().stream().map(key -> (waiter.client() == 3) + key)).distinct().count();
    }

    private static List<Session> clients(boolean mayBlock) {
        List<Session> clients = IntStream.range(0, 4).mapToObj(id -> new Session(id, true)).toList();
        clients.forEach(client -> client.allowBlocking(mayBlock));
        clients.getLast().select(1);
        return clients;
    }

    /// Does what the server does around a command.
    private static final class Real {

        private final TestDatabase database = new TestDatabase(StubCommands.ALL);
        private final BlockedClients blocked = database.keyspace().blockedClients();
        private final List<Session> clients = clients(true);
        private final Map<Integer, Reply> replies = new TreeMap<>();

        Map<Integer, Reply> take(int client, String line) {
            replies.clear();
            switch (line) {
                case "disconnects" -> replies.put(client, Reply.flag(blocked.forget(clients.get(client))));
                case "waits" -> blocked.overdue(database.advance(1).now())
                        .forEach(session -> replies.put(clients.indexOf(session), Reply.NULL_ARRAY));
                default -> run(clients.get(client), Request.of(line.split(" ")));
            }
            blocked.serve(this::run);
            return replies;
        }

        private void run(Session client, Request request) {
            Reply reply = database.execute(client, request).reply();
            if (!client.isBlocked()) {
                replies.put(clients.indexOf(client), reply);
            }
        }
    }

    /// Its clients may not block, so a command that would block replies with a null array instead.
    private static final class Polling {

        private final TestDatabase database = new TestDatabase(StubCommands.ALL);
        private final List<Session> clients = clients(false);
        private final List<Waiter> waiters = new ArrayList<>();
        private int served;

        Map<Integer, Reply> take(int client, String line) {
            Map<Integer, Reply> replies = new TreeMap<>();
            switch (line) {
                case "disconnects" -> replies.put(client, Reply.flag(waiters.removeIf(waiter -> waiter.client() == client)));
                case "waits" -> database.advance(1);
                default -> poll(client, line).ifPresentOrElse(reply -> replies.put(client, reply), () -> {
                    long timeout = Long.parseLong(line.split(" ", 3)[1]);
                    waiters.add(new Waiter(client, line, timeout == 0 ? Long.MAX_VALUE : database.now() + timeout));
                });
            }
            for (int i = 0; i < waiters.size(); i++) {
                Waiter waiter = waiters.get(i);
                boolean timedOut = waiter.timeout() <= database.now();
                Optional<Reply> reply = timedOut ? Optional.of(Reply.NULL_ARRAY) : poll(waiter.client(), waiter.line());
                if (reply.isPresent()) {
                    replies.put(waiter.client(), reply.get());
                    waiters.remove(i);
                    served += timedOut ? 0 : 1;
                    i = -1;
                }
            }
            return replies;
        }

        private Optional<Reply> poll(int client, String line) {
            return Optional.of(database.execute(clients.get(client), Request.of(line.split(" "))).reply())
                    .filter(reply -> !reply.equals(Reply.NULL_ARRAY));
        }
    }
}
