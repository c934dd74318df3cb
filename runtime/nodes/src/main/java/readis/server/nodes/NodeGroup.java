package readis.server.nodes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import readis.persistence.FileFailure;
import readis.protocol.Reply;
import readis.server.config.ConfigurationException;
import readis.server.config.NodeSettings;
import readis.server.process.ParentProcess;

/// Runs the servers of a multi-node YAML file. They stop with this process, and fail independently of each other.
public final class NodeGroup {

    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isStopping;

    /// Starts all nodes and waits until the last one has exited.
    ///
    /// @return the highest exit status of any node
    public static int serve(Path yaml, List<NodeSettings> settings) throws IOException, InterruptedException {
        List<NodeConfigFile> files = settings.stream().map(node -> read(node, settings)).toList();
        ClusterMembership.check(files, System.currentTimeMillis());
        GroupRoles roles = new GroupRoles(files);
        roles.requireNoOverwrite();
        System.out.printf("Starting %s servers. Ctrl-C stops them all.%n", settings.size());
        files.forEach(NodeGroup::prepare);
        roles.warnings().forEach(warning -> System.out.println("Warning: " + warning));
        MixedPersistence.warnings(settings).forEach(warning -> System.out.println("Warning: " + warning));
        return new NodeGroup().start(yaml, settings, files);
    }

    private static NodeConfigFile read(NodeSettings node, List<NodeSettings> settings) {
        try {
            return new NodeConfigFile(node, settings);
        } catch (IOException failed) {
            throw setupFailure(node, failed);
        }
    }

    /// Writes a node's configuration file and prints its line of the banner.
    private static void prepare(NodeConfigFile file) {
        try {
            file.write();
        } catch (IOException failed) {
            throw setupFailure(file.node(), failed);
        }
        System.out.printf("%5s   %s%n", file.node().port(), file.role());
        file.droppedRestrictions().forEach(name -> System.out.printf(
                "        Warning: '%s' no longer applies, because the YAML file does not have it.%n", name));
    }

    private static ConfigurationException setupFailure(NodeSettings node, IOException cause) {
        return new ConfigurationException("Cannot set up node %s in %s: %s".formatted(node.port(), node.folder(),
                FileFailure.reason(cause)));
    }

    private int start(Path yaml, List<NodeSettings> settings, List<NodeConfigFile> files)
            throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::stop));
        try {
            for (NodeConfigFile file : files) {
                nodes.add(new NodeProcess(file, yaml));
            }
            if (!settings.getFirst().shard().isEmpty()) {
                Thread.ofVirtual().name("formation").start(() -> formCluster(settings));
            }
            if (ParentProcess.leaves()) {
                releaseParent(settings.getFirst().port());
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

    /// With `--daemonize yes`, either all nodes start or none stays.
    private void releaseParent(int port) {
        if (nodes.stream().allMatch(NodeProcess::awaitReady)) {
            ParentProcess.reportReady(port);
        } else {
            nodes.forEach(NodeProcess::stop);
        }
    }

    private void formCluster(List<NodeSettings> settings) {
        List<ClusterFormation.Shard> shards = settings.stream().filter(node -> !node.isReplica())
                .map(master -> new ClusterFormation.Shard(master.port(), settings.stream().filter(node -> node.isReplica()
                        && node.shard().equals(master.shard())).map(NodeSettings::port).toList())).toList();
        try {
            Map<Integer, NodeEndpoint> endpoints = new LinkedHashMap<>();
            for (NodeSettings node : settings) {
                endpoints.put(node.port(), NodeEndpoint.of(node));
            }
            new ClusterFormation(shards, Optional.empty(), this::requireRunning, endpoints).complete();
            for (NodeEndpoint node : endpoints.values()) {
                System.out.printf("%5s   %s%n", node.port(), currentRole(node));
            }
            System.out.println("The cluster is ready.");
        } catch (IOException | InterruptedException failed) {
            if (!isStopping) {
                System.err.println("The nodes failed to form a cluster: " + failed.getMessage());
            }
        }
    }

    private static String currentRole(NodeEndpoint node) throws IOException {
        return ((Reply.Bulk) node.ask("INFO", "replication")).value().toString().lines()
                .filter(line -> line.startsWith("master_port:")).map(line -> line.replace("master_port:", "replica of "))
                .findFirst().orElse("master");
    }

    private void requireRunning(long moment) throws IOException, InterruptedException {
        for (NodeProcess node : nodes) {
            node.requireRunning(moment);
        }
    }

    /// The shutdown hook: stops every node and waits, without a timeout, while they save.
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
