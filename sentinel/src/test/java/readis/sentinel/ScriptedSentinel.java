package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.RandomId;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.InfoPage;

/// One real sentinel among stub servers that reply at once with whatever the test has set. It monitors the master `m` on
/// host `a`, and ticks exactly every 100 ms, so tests can assert exact times.
final class ScriptedSentinel {

    static final String ID = id("x");
    static final long TICK = 100;

    /// A monitored server or a peer.
    static final class Stub {

        final List<String> requests = new ArrayList<>();
        /// Replies by command name; the default is OK.
        final Map<String, Reply> replies = new HashMap<>(Map.of("PING", Reply.PONG));
        boolean isUp = true;
        /// Accepts connections but never replies.
        boolean isFrozen;

        void info(String fields) {
            replies.put("INFO", Reply.bulk(fields.replace(" ", "\r\n")));
        }

        void replicates(String master, String moreFields) {
            info("role:slave master_host:" + master + " master_port:6379 master_link_status:up " + moreFields);
        }

        void answers(boolean isDown, String candidate, long epoch) {
            replies.put("SENTINEL", Reply.array(Reply.integer(isDown ? 1 : 0), Reply.bulk(candidate), Reply.integer(epoch)));
        }

        List<String> received(String prefix) {
            return requests.stream().filter(request -> request.startsWith(prefix)).toList();
        }
    }

    final SentinelProcess process;
    final List<SentinelAction> actions = new ArrayList<>();
    /// Published events, as `TYPE MESSAGE`.
    final List<String> events = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    /// The host of each open connection.
    final Map<Long, String> connections = new LinkedHashMap<>();
    long now = 1_700_000_000_000L;
    private final Map<String, Stub> stubs = new HashMap<>();
    private final Map<String, Long> subscriptions = new HashMap<>();
    private final Deque<SentinelEvent> inbox = new ArrayDeque<>();

    ScriptedSentinel(int quorum, String... statements) {
        List<String> file = new ArrayList<>(List.of("down-after-milliseconds m 3000", "failover-timeout m 20000",
                "monitor m a 6379 " + quorum, "myid " + ID));
        file.addAll(List.of(statements));
        stub("a").info("role:master");
        process = new SentinelProcess(file, () -> Instant.ofEpochMilli(now), new FixedJitter(), this::perform);
        process.start();
    }

    /// Makes every random delay 500 ms.
    private static final class FixedJitter extends Random {

        @Override
        public int nextInt(int bound) {
            return bound / 2;
        }
    }

    /// The ID of the sentinel on a one-letter host.
    static String id(String host) {
        return host.repeat(RandomId.LENGTH);
    }

    static String peer(String host) {
        return "known-sentinel m " + host + " 26379 " + id(host);
    }

    Stub stub(String host) {
        return stubs.computeIfAbsent(host, _ -> new Stub());
    }

    void kill(String host) {
        stub(host).isUp = false;
        connections.keySet().stream().filter(number -> connections.get(number).equals(host))
                .forEach(number -> inbox.add(new SentinelEvent.Closed(number)));
        connections.values().removeIf(host::equals);
        settle();
    }

    void restart() {
        connections.clear();
        process.start();
    }

    void pass(long milliseconds) {
        for (long passed = 0; passed < milliseconds; passed += TICK) {
            now += TICK;
            process.sentinel().tick();
            settle();
        }
    }

    /// Ticks until the next event that starts with `prefix`, and returns how long that took.
    long await(String prefix) {
        long start = now;
        int before = events(prefix).size();
        while (events(prefix).size() == before) {
            assertThat(now - start).as("waiting for %s after %s", prefix, events).isLessThan(100_000);
            pass(TICK);
        }
        return now - start;
    }

    List<String> events(String prefix) {
        return events.stream().filter(event -> event.startsWith(prefix)).toList();
    }

    <T> List<T> actions(Class<T> type) {
        return actions.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// Runs a command line and returns the reply's elements, separated by spaces.
    String run(String line) {
        return run(Request.of(SentinelProcess.words(line)));
    }

    String run(Request request) {
        String reply = text(process.run(request));
        settle();
        return reply;
    }

    /// As [#run], without the fields of an instance that count its link's requests or measure an age.
    String describe(String line) {
        return run(line).replaceAll(" (link-[a-z-]+|last-[a-z-]+|info-refresh|role-reported-time)=[0-9]+", "");
    }

    /// Delivers a hello from the sentinel on host `from` directly.
    void hello(String from, long currentEpoch, String master, long configEpoch) {
        hello("%s,26379,%s,%s,m,%s,6379,%s".formatted(from, id(from), currentEpoch, master, configEpoch));
    }

    void hello(String message) {
        assertThat(run(Request.of("PUBLISH", HelloMessage.CHANNEL, message))).isEqualTo("1");
    }

    /// Delivers raw input on the Pub/Sub connection to `host`.
    void push(String host, ByteBuffer bytes) {
        handle(new SentinelEvent.Received(subscriptions.get(host), bytes));
    }

    void handle(SentinelEvent event) {
        inbox.add(event);
        settle();
    }

    String masterAddress() {
        return run("SENTINEL get-master-addr-by-name m");
    }

    String info() {
        InfoPage page = new InfoPage();
        process.sentinel().report(page);
        return page.text("Sentinel");
    }

    SentinelNode node() {
        return process.sentinel().node();
    }

    MonitoredMaster master() {
        return node().state().durable.master("m").orElseThrow();
    }

    /// Performs pending actions and delivers the stubs' replies.
    void settle() {
        process.sentinel().beforeSleep();
        while (!inbox.isEmpty()) {
            process.sentinel().handle(inbox.remove());
        }
    }

    private void perform(SentinelAction action) {
        actions.add(action);
        switch (action) {
            case SentinelAction.Connect(long number, String ip, _) when stub(ip).isUp -> {
                connections.put(number, ip);
                inbox.add(new SentinelEvent.Connected(number, "x"));
            }
            case SentinelAction.Connect(long number, _, _) -> inbox.add(new SentinelEvent.Closed(number));
            case SentinelAction.Send(long number, Request request) when connections.containsKey(number) ->
                    serve(number, request);
            case SentinelAction.Close(long number) -> connections.remove(number);
            case SentinelAction.Publish(String type, String message) -> events.add(type + " " + message);
            case SentinelAction.Log(_, String text) -> log.add(text);
            default -> { }
        }
    }

    private void serve(long number, Request request) {
        Stub stub = stub(connections.get(number));
        stub.requests.add(request.words().stream().map(SurrogateEscape::decode).collect(Collectors.joining(" ")));
        if (request.name().equalsIgnoreCase("subscribe")) {
            subscriptions.put(connections.get(number), number);
        }
        if (!stub.isFrozen) {
            Reply reply = stub.replies.getOrDefault(request.name().toString(), Reply.OK);
            inbox.add(new SentinelEvent.Received(number, SentinelProcess.encode(reply)));
        }
    }

    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> text.toString();
            case Reply.Error(Bytes text) -> text.toString();
            case Reply.Bulk(Bytes text) -> text.toString();
            case Reply.Int(long number) -> String.valueOf(number);
            case Reply.Array(List<Reply> items) -> String.join(" ", items.stream().map(ScriptedSentinel::text).toList());
            case Reply.Map(List<Reply.Entry> entries) ->
                    String.join(" ", entries.stream().map(entry -> text(entry.key()) + "=" + text(entry.value())).toList());
            default -> "nil";
        };
    }
}
