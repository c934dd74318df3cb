package readis.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import readis.protocol.Reply;
import readis.simulation.Elections.Election;

/// Counts the replies that sentinels get from each other. Asking for votes needs a quorum that sees the master down;
/// promoting a replica and announcing a new config epoch need a quorum and a majority of votes (law SIM-3).
final class SentinelElections {

    /// One sentinel's dealings with one shard.
    private static final class Watch {
        private final Set<String> seeingDown = new HashSet<>();
        private final Map<Long, Integer> quorumByEpoch = new HashMap<>();
        private int mostSeeingDown;
        private long latestRequest;
        private long latestPromotion;
        private long configEpoch;
    }

    private final World world;
    private final ReplicaChoice choice;
    private final Map<List<String>, Watch> watches = new HashMap<>();
    private final Map<Election, Node> announcedMasters = new HashMap<>();

    SentinelElections(World world) {
        this.world = world;
        choice = new ReplicaChoice(world);
    }

    private Watch watch(Node sentinel, String shard) {
        return watches.computeIfAbsent(List.of(sentinel.name, shard), _ -> new Watch());
    }

    /// The shard that `SENTINEL is-master-down-by-addr host port epoch candidate` asks about; empty for other commands.
    private Optional<String> askedShard(List<String> command) {
        return command.size() == 6 && command.get(1).equalsIgnoreCase("is-master-down-by-addr")
                ? world.find(command.get(2)).map(master -> master.monitor.shard()) : Optional.empty();
    }

    void logged(Node sentinel, String line) {
        choice.logged(sentinel, line);
    }

    void sent(Node sentinel, Node to, List<String> command) {
        if (command.equals(List.of("SLAVEOF", "NO", "ONE"))) {
            checkPromotion(sentinel, to);
        } else if (command.getFirst().equals("PUBLISH")) {
            checkHello(sentinel, List.of(command.getLast().split(",")));
        } else if (!command.getLast().equals("*")) {
            askedShard(command)
                    .ifPresent(shard -> checkRequest(sentinel, new Election(shard, Long.parseLong(command.get(4)))));
        }
    }

    void answered(Node sentinel, Node peer, List<String> command, Reply reply, Consumer<Runnable> onArrival) {
        if (command.getFirst().equals("INFO")) {
            onArrival.accept(() -> choice.reported(sentinel, peer, RespReader.words(reply).getFirst()));
        }
        askedShard(command).ifPresent(shard -> {
            List<String> words = RespReader.words(reply);
            onArrival.accept(() -> countDown(watch(sentinel, shard), peer, words.getFirst().equals("1")));
            Election election = new Election(shard, Long.parseLong(words.get(2)));
            world.nodes.stream().filter(node -> node.isSentinel() && node.monitor.saved.sentinelId().equals(words.get(1)))
                    .forEach(candidate -> {
                        peer.monitor.saved.checkVote(shard, election.epoch());
                        world.elections.cast(election, peer.name, candidate.name);
                        if (candidate.equals(sentinel) && !peer.equals(sentinel)) {
                            onArrival.accept(() -> world.elections.received(election, peer.name, sentinel.name));
                        }
                    });
        });
    }

    private static void countDown(Watch watch, Node peer, boolean isDown) {
        if (isDown) {
            watch.seeingDown.add(peer.name);
        } else {
            watch.seeingDown.remove(peer.name);
        }
        watch.mostSeeingDown = Math.max(watch.mostSeeingDown, watch.seeingDown.size());
    }

    private void checkRequest(Node sentinel, Election election) {
        Watch watch = watch(sentinel, election.shard());
        watch.latestRequest = Math.max(watch.latestRequest, election.epoch());
        int quorum = quorum(sentinel, election);
        if (watch.mostSeeingDown + 1 < quorum && !world.elections.isForced(sentinel.name)) {
            world.violate("election: %s asked for votes in %s although only %s of a quorum of %s saw the master down"
                    .formatted(sentinel.name, election, watch.mostSeeingDown + 1, quorum));
        }
    }

    /// The lowest quorum that the sentinel's file has had during the election.
    private int quorum(Node sentinel, Election election) {
        int saved = sentinel.monitor.saved.monitored(election.shard())
                .map(words -> Integer.valueOf(words.getLast())).orElse(1);
        return watch(sentinel, election.shard()).quorumByEpoch.merge(election.epoch(), saved, Math::min);
    }

    private int needed(Node sentinel, Election election) {
        return Math.max(world.script.second().size() / 2 + 1, quorum(sentinel, election));
    }

    private int votes(Node sentinel, Election election) {
        return world.elections.votes(election, sentinel.name)
                + (world.elections.votedForAnother(election, sentinel.name) ? 0 : 1);
    }

    /// The command does not name its epoch, so any won election that has not led to a promotion yet will do.
    private void checkPromotion(Node sentinel, Node replica) {
        String shard = replica.monitor.shard();
        Watch watch = watch(sentinel, shard);
        if (world.elections.isForced(sentinel.name) || world.script.second().size() == 1) {
            return;
        }
        LongStream.rangeClosed(watch.latestPromotion + 1, watch.latestRequest).mapToObj(epoch -> new Election(shard, epoch))
                .filter(election -> votes(sentinel, election) >= needed(sentinel, election)).findFirst()
                .ifPresentOrElse(won -> watch.latestPromotion = won.epoch(), () -> world.violate("election: " + sentinel.name
                        + " promoted " + replica.name + " without the votes of a majority and a quorum"));
    }

    /// Whether the latest hellos about each master have the same config epoch. A sentinel that is behind would follow an
    /// outdated hello.
    boolean agreeOnConfigEpochs() {
        return world.masters().stream().allMatch(master -> world.nodes.stream().filter(Node::isSentinel)
                .map(sentinel -> watch(sentinel, master.monitor.shard()).configEpoch).distinct().count() <= 1);
    }

    /// The first sentinel to announce a config epoch claims to have won it.
    ///
    /// @param hello its address and ID, its current epoch, and the master's name, address and config epoch
    private void checkHello(Node sentinel, List<String> hello) {
        long configEpoch = Long.parseLong(hello.get(7));
        sentinel.monitor.saved.checkHello(hello.get(4), Long.parseLong(hello.get(3)), configEpoch);
        world.find(hello.get(5)).ifPresent(master -> watch(sentinel, master.monitor.shard()).configEpoch = configEpoch);
        world.find(hello.get(5)).filter(_ -> configEpoch > 0).ifPresent(master -> {
            Election election = new Election(master.monitor.shard(), configEpoch);
            Node earlier = announcedMasters.putIfAbsent(election, master);
            if (earlier == null) {
                if (world.elections.votes(election, sentinel.name) + 1 == needed(sentinel, election)) {
                    world.elections.cast(election, sentinel.name, sentinel.name);
                }
                world.elections.won(election, sentinel.name, votes(sentinel, election), needed(sentinel, election));
            } else if (!earlier.equals(master)) {
                world.violate("election: %s announced %s as the master of %s, but that election had promoted %s"
                        .formatted(sentinel.name, master.name, election, earlier.name));
            }
        });
    }
}
