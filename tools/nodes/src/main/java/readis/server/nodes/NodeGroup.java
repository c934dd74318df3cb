package readis.server.nodes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import readis.server.config.NodeSettings;

/// The servers that one file describes. They end with this process; when one of them ends, the others go on.
public final class NodeGroup {

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isStopping;

    /// Starts all of them and waits until the last one has ended.
    ///
    /// @return the exit status: 0 if that of each is 0
    public static int serve(List<NodeSettings> settings) throws IOException, InterruptedException {
        System.out.printf("Starting %d servers. Ctrl-C ends them all.%n", settings.size());
        for (NodeSettings node : settings) {
            System.out.printf("%5d   %s%n", node.port(),
                    node.isReplica() ? "replica of " + master(settings, node) : "master");
        }
        return new NodeGroup().start(settings);
    }

    private static int master(List<NodeSettings> settings, NodeSettings node) {
        return settings.stream().filter(other -> !other.isReplica() && other.shard().equals(node.shard())).findFirst()
                .orElseThrow().port();
    }

    private int start(List<NodeSettings> settings) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::stop));
        try {
            for (NodeSettings node : settings) {
                nodes.add(new NodeProcess(node, master(settings, node)));
            }
            if (!settings.getFirst().shard().isEmpty()) {
                Thread.ofVirtual().name("formation").start(() -> formCluster(settings));
            }
            int worst = 0;
            for (NodeProcess node : nodes) {
                worst = Math.max(worst, node.await());
            }
            return worst;
        } finally {
            ended.countDown();
        }
    }

    private void formCluster(List<NodeSettings> settings) {
        List<ClusterFormation.Shard> shards = settings.stream().filter(node -> !node.isReplica())
                .map(master -> new ClusterFormation.Shard(master.port(), settings.stream().filter(node -> node.isReplica()
                        && node.shard().equals(master.shard())).map(NodeSettings::port).toList())).toList();
        try {
            new ClusterFormation(shards, settings.getFirst().value("requirepass"), this::requireRunning).complete();
            System.out.println("The cluster serves.");
        } catch (IOException | InterruptedException failed) {
            if (!isStopping) {
                System.err.println("The nodes form no cluster: " + failed.getMessage());
            }
        }
    }

    private void requireRunning(long moment) throws IOException, InterruptedException {
        for (NodeProcess node : nodes) {
            node.requireRunning(moment);
        }
    }

    /// This process ends, be it by a signal: no node may outlive it, and each has the time that it needs.
    private void stop() {
        isStopping = true;
        nodes.forEach(NodeProcess::stop);
        try {
            ended.await();
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        }
    }
}
