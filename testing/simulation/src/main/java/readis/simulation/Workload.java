package readis.simulation;

import java.util.ArrayList;
import java.util.List;

/// The clients that the step `load` starts: a [RandomClient] or two per key, and a subscriber that never reads.
final class Workload {

    static final List<String> KEYS = List.of("list0", "string0", "string1");

    private static final int BUSY_PAUSE_MS = 100;
    private static final int QUIET_PAUSE_MS = 1000;

    private final World world;
    private final List<RandomClient> clients = new ArrayList<>();
    private int longestPause = BUSY_PAUSE_MS;
    private boolean isRunning;

    Workload(World world) {
        this.world = world;
    }

    void start() {
        isRunning = true;
        List<List<Node>> groups = world.groups();
        for (int i = 0; i <= KEYS.size(); i++) {
            int key = i % KEYS.size();
            clients.add(new RandomClient(world, clients.size() + "-", KEYS.get(key), groups.get(key % groups.size())));
        }
        Client subscriber = world.nodes.getFirst().connect();
        subscriber.send(_ -> { }, "SUBSCRIBE news");
        subscriber.poll();
    }

    /// Recovery can take a minute, in which a little traffic is enough.
    void slowDown() {
        longestPause = QUIET_PAUSE_MS;
    }

    void stop() {
        isRunning = false;
    }

    boolean isRunning() {
        return isRunning;
    }

    int connectionsPerNode() {
        return 2 * clients.size();
    }

    boolean allWroteSince(long time) {
        return clients.stream().allMatch(client -> client.wroteSince(time));
    }

    void poll() {
        for (RandomClient client : clients) {
            if (isRunning) {
                client.sendIfDue(longestPause);
            }
            client.poll();
        }
    }
}
