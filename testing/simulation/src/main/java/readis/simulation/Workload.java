package readis.simulation;

import java.util.ArrayList;
import java.util.List;

/// The clients that the step `load` starts: a [RandomClient] or two per key, and a subscriber that never reads.
final class Workload {

    private static final int QUIET_PAUSE_MS = 1000;

    final Load load;
    private final World world;
    private final List<RandomClient> clients = new ArrayList<>();
    private int longestPause;
    private boolean isRunning;

    Workload(World world, Load load) {
        this.world = world;
        this.load = load;
        longestPause = load.pause();
    }

    void start() {
        isRunning = true;
        List<List<Node>> groups = world.groups();
        for (int i = 0; i <= load.keys().size(); i++) {
            int key = i % load.keys().size();
            clients.add(new RandomClient(world, clients.size() + "-", key, groups.get(key % groups.size())));
        }
        Client subscriber = world.nodes.getFirst().connect();
        subscriber.send(_ -> { }, "SUBSCRIBE news");
        subscriber.poll();
    }

    /// Recovery can take a minute, in which a little traffic is enough.
    void setQuiet(boolean isQuiet) {
        longestPause = isQuiet ? QUIET_PAUSE_MS : load.pause();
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
