package readis.judge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes the script of a [Scenario] for one seed.
///
/// No script knows a protocol's messages or timeouts. It aims its faults by what is visible from outside: which node has
/// acknowledged a write, and how many messages have arrived.
final class ScriptWriter {

    /// So many large writes exceed the disk budget, so every protocol has to compact its log.
    private static final int BEYOND_BUDGET = 160;

    private final long seed;
    private final int size;
    /// The followers that a leader needs for a majority are `f1` to this one. The others are as many.
    private final int half;
    private final RandomGenerator random;
    private final List<String> steps = new ArrayList<>();

    ScriptWriter(long seed) {
        this.seed = seed;
        size = Plan.size(seed);
        half = size / 2;
        random = new SplittableRandom(~seed);
    }

    Script script() {
        return new Script(seed, size, List.copyOf(steps));
    }

    /// Leaders stop for good, each in a quiet moment, until a bare majority is left.
    void failover() {
        add("expect redirects");
        for (int i = 0; i < half; i++) {
            add("clients write", "wait 200ms", "clients stop", "expect progress", "wait 1s");
            add(oneOf("crash", "isolate") + " leader", "expect progress");
        }
        add("expect redirects");
    }

    void budgets() {
        add("bulk 16", "expect idle budget", "expect write budget");
    }

    void partitions() {
        add("clients write");
        randomFaults(this::networkFault);
    }

    /// Leadership passes on twice, each time before the leader has finished its work, and then once more.
    void handover() {
        for (int round = 0; round < 3; round++) {
            String majority = followers(1, half + 1);
            add("heal", "expect progress", "wait 300ms", "connect " + majority, "write leader " + oneOf("1", "40", "150"));
            add("until " + 2 * half * (1 + round % 2) + " messages");
            add("connect leader " + majority, "isolate it", "write it 1");
            add("until ack", "connect " + majority, "expect progress");
        }
        audit();
    }

    /// A bare majority acknowledges writes, loses its leader, and receives old messages again.
    void duplicates() {
        for (int round = 0; round < 2; round++) {
            add("heal", "expect progress", "connect leader " + followers(1, half));
            loseLeaderAndReplay();
        }
        audit();
    }

    private void loseLeaderAndReplay() {
        add("clients write", "wait " + random.nextInt(300) + "ms", "until ack", "clients stop", "isolate it", "replay");
        add("connect all", "isolate it", "expect progress");
    }

    void power() {
        add("clients write");
        randomFaults(this::networkFault, this::powerFault, this::powerFault);
    }

    /// All nodes lose power in the middle of a write or of their recovery, during an election or under load.
    void tornWrites() {
        add("clients write");
        for (int round = 0; round < 4; round++) {
            add("expect progress", oneOf("crash leader", "wait 50ms"), "crash all in append " + random.nextInt(1, 5));
            add("wait 1s", oneOf("crash all", "crash all in recovery " + random.nextInt(1, 7)), "crash all", "restart all");
        }
        audit();
    }

    /// Two nodes that cannot reach each other wake up together. The voters between them keep losing power.
    void rivals() {
        String voters = followers(1, half);
        String rival = "f" + (half + 1);
        for (int round = 0; round < 2; round++) {
            add("heal", "restart all", "expect progress", "wait 300ms", "crash all", "restart leader " + rival);
            add("connect leader %s | %s %s".formatted(voters, voters, rival));
            if (random.nextInt(4) > 0) {
                add("pause leader", "pause " + rival);
            }
            add("wait 2s", "restart " + voters, "flicker " + voters, "resume leader", "resume " + rival);
            for (int i = 0; i < 3; i++) {
                add("wait " + oneOf("30ms", "100ms", "300ms"), "write all 1");
            }
            add("wait 100ms");
        }
        audit();
    }

    /// A leader is replaced without noticing, and is then asked to read.
    void formerLeader() {
        add("expect read budget");
        for (int round = 0; round < 2; round++) {
            add("heal", "expect progress", "read leader", "wait 50ms", "isolate leader");
            add("clock leader " + oneOf("0", "0", "10", "100") + "%", oneOf("pause leader", "wait 1ms"));
            add("clients write", "until ack", "clients stop", oneOf("connect all", "wait 1ms"), "read all", "resume leader");
            add("wait 100ms");
        }
        audit();
    }

    /// A new leader is asked to read at once. Some of its voters lack the last write, and none knows that it is committed.
    void newLeader() {
        for (int round = 0; round < 2; round++) {
            add("heal", "expect progress", "connect leader " + followers(1, half), "write leader 1", "until ack");
            add("connect " + followers(half, size - 1));
            for (int i = 0; i < 6; i++) {
                add("until " + half + " messages", "read all");
            }
            add("expect progress");
        }
    }

    void reads() {
        add("clients write and read");
        randomFaults(this::networkFault, this::powerFault, this::timeFault);
    }

    /// Followers miss a few writes, and later more than a log may hold. Then they are needed for a majority.
    void compaction() {
        String behind = followers(1, half);
        add("expect progress", "isolate f1", "bulk 3", "heal");
        // A node that forgets at a restart how much it has written would never compact.
        for (int round = 0; round < 6; round++) {
            add("bulk " + BEYOND_BUDGET / 6, "reboot all", "until all serves");
        }
        add("expect disk budget");
        add("expect progress", "crash " + behind, "bulk " + 2 * BEYOND_BUDGET, "expect disk budget", "crash all");
        add("restart leader " + behind, "expect disk budget", "bulk " + BEYOND_BUDGET, "expect disk budget");
        add("crash leader", "restart " + followers(half + 1, size - 1), "expect progress");
        audit();
    }

    /// Followers catch up in spite of faults, go on, and then receive old messages again.
    void snapshots() {
        String behind = followers(1, half);
        add("expect progress", "crash " + behind, "bulk " + BEYOND_BUDGET, "restart " + behind);
        if (random.nextBoolean()) {
            add("clients write and read", "crash f1 after " + random.nextInt(1, 12), "disturb 10% 100ms", pause());
            add("clients stop", "heal", "restart all");
        }
        add("connect leader " + behind, "bulk 1", "wait 500ms", "write leader 1", "bulk " + BEYOND_BUDGET);
        loseLeaderAndReplay();
        add("crash all", "restart all");
        audit();
    }

    /// The followers of a bare majority lose power while they compact their logs, and then lose their leader.
    void tornSnapshots() {
        add("expect progress", "connect leader " + followers(1, half), "write leader 1");
        String moment = oneOf(" after snapshot and " + random.nextInt(1, 7), " after cleanup " + random.nextInt(1, 5));
        IntStream.rangeClosed(1, half).forEach(number -> add("crash f" + number + moment));
        add("bulk " + BEYOND_BUDGET, "crash leader", "heal", "restart " + followers(1, half), "expect progress");
        add(oneOf("bulk " + BEYOND_BUDGET, "wait 100ms", "wait 100ms"), "crash all", "restart all");
        audit();
    }

    /// Followers miss commands, and learn of them only from a snapshot. Then the nodes that applied them are gone.
    void silentClients() {
        String behind = followers(1, half);
        add("expect progress", "expect replies", "wait 300ms", "connect leader " + followers(half + 1, size - 1));
        add("once leader 20", "expect replies", "bulk " + BEYOND_BUDGET, "connect leader " + behind, "bulk 1", "wait 300ms");
        add(oneOf("wait 1ms", "reboot all"), "connect " + followers(1, half + 1), "until all serves", "expect progress");
        add("expect replies", "heal", "wait 70s", "reboot all", "until all serves", "expect progress", "expect replies");
        if (size == 3) {
            add("once small 3000", "expect replies");
        }
    }

    /// Small commands would fill a table of all numbers, and large ones a table of all replies.
    void busyClients() {
        add("expect progress", "expect replies");
        IntStream.range(0, size == 3 ? 3 : 1).forEach(_ -> add("once small 8000"));
        add("once large 1500", "expect session budget", "expect replies");
    }

    private void randomFaults(Runnable... faults) {
        for (int round = 0; round < 3; round++) {
            add("expect progress");
            for (int left = random.nextInt(2, 6); left > 0; left--) {
                faults[random.nextInt(faults.length)].run();
                add(random.nextInt(3) == 0 ? "until ack" : pause());
            }
            add("heal");
            restartAll();
        }
        audit();
    }

    private void networkFault() {
        List<String> nodes = IntStream.range(0, size).mapToObj(Node::name).collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(nodes, random);
        int border = random.nextInt(1, size);
        int bridges = random.nextInt(4) == 0 ? 1 : 0;
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> add("connect %s | %s".formatted(String.join(" ", nodes.subList(0, border)),
                    String.join(" ", nodes.subList(border - bridges, size))));
            case 3 -> add("until ack", "isolate it");
            case 4 -> add("until " + random.nextInt(1, 4 * size) + " messages", "isolate it", "wait 50ms");
            case 5 -> add(oneOf("cut leader all", "cut all leader", "cut " + anyNode() + " " + anyNode()));
            case 6 -> add("disturb " + oneOf("5", "20", "40") + "% " + oneOf("20ms", "200ms", "1s"));
            default -> add("replay", "connect all");
        }
    }

    private void powerFault() {
        switch (random.nextInt(5)) {
            case 0 -> add("until ack", "crash all", "restart all");
            case 1 -> add("crash all after " + random.nextInt(1, 20), "wait 300ms", "crash all", "restart all");
            case 2 -> add("crash " + anyNode() + " after " + random.nextInt(1, 10), pause(), "restart all");
            case 3 -> add("flicker " + followers(1, size - 1), "wait 200ms", "until ack", "crash it");
            default -> add("crash " + anyNode(), pause(), "restart all");
        }
    }

    private void timeFault() {
        String node = anyNode();
        add("clock " + node + " " + oneOf("0", "10", "100", "300") + "%");
        if (random.nextBoolean()) {
            add("pause " + node, "until ack", pause(), "resume " + node);
        }
    }

    /// Reads the whole list from two different leaders, because a node's data is visible only while it serves.
    private void audit() {
        add("clients stop", "heal");
        restartAll();
        add("expect progress", "isolate leader", "expect progress");
    }

    /// The first tasks have no restarts, so that they need no disk.
    private void restartAll() {
        if (steps.stream().anyMatch(step -> step.startsWith("crash"))) {
            add("restart all");
        }
    }

    private String anyNode() {
        return random.nextBoolean() ? "leader" : "f" + random.nextInt(1, size);
    }

    private String pause() {
        return "wait " + (random.nextBoolean() ? random.nextInt(1, 200) : random.nextInt(200, 1500)) + "ms";
    }

    private static String followers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(number -> "f" + number).collect(Collectors.joining(" "));
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void add(String... more) {
        steps.addAll(List.of(more));
    }
}
