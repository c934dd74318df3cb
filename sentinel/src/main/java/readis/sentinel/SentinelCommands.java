package readis.sentinel;

import static readis.protocol.command.CommandFlag.ADMIN;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.sentinel.SentinelAction.Level;

/// The SENTINEL command, used by clients, operators and peers (Redis: `sentinelCommand`).
final class SentinelCommands {

    private static final String GROUP = "sentinel";

    private final SentinelNode node;
    private final SentinelState state;

    SentinelCommands(SentinelNode node) {
        this.node = node;
        state = node.state();
    }

    Command row() {
        SentinelDebugging debugging = new SentinelDebugging(node);
        SentinelOptions options = new SentinelOptions(node);
        return subcommand("sentinel", "2.8.4", "A container for Redis Sentinel commands.", "Depends on subcommand.", "")
                .holds(Stream.of(lookUps(), changes(), options.rows(), debugging.rows(), List.of(SentinelHelp.row()))
                        .flatMap(List::stream).toArray(Command[]::new));
    }

    static Command.Row subcommand(String name, String since, String summary, String complexity, String syntax) {
        return Command.named(name).group(GROUP).since(since).summary(summary).complexity(complexity).syntax(syntax)
                .flags(ADMIN);
    }

    private List<Command> lookUps() {
        String ofReplicas = "O(N) where N is the number of replicas";
        return List.of(
                subcommand("masters", "2.8.4", "Returns a list of monitored Redis masters.",
                        "O(N) where N is the number of masters", "")
                        .runs((_, _) -> list(state.durable.masters().stream())),
                subcommand("master", "2.8.4", "Returns the state of a master Redis instance.", "O(1)", "master-name")
                        .runs((_, request) -> InstanceReply.of(state, master(request))),
                subcommand("replicas", "5.0.0", "Returns a list of the monitored Redis replicas.", ofReplicas, "master-name")
                        .runs(this::replicas),
                subcommand("slaves", "2.8.0", "Returns a list of the monitored replicas.", ofReplicas + ".", "master-name")
                        .deprecated("5.0.0", "`SENTINEL REPLICAS`").runs(this::replicas),
                subcommand("sentinels", "2.8.4", "Returns a list of Sentinel instances.",
                        "O(N) where N is the number of Sentinels", "master-name")
                        .runs((_, request) -> list(master(request).sentinels().stream())),
                subcommand("myid", "6.2.0", "Returns the Redis Sentinel instance ID.", "O(1)", "")
                        .runs((_, _) -> Reply.bulk(state.durable.id())),
                subcommand("get-master-addr-by-name", "2.8.4", "Returns the port and address of a master Redis instance.",
                        "O(1)", "master-name").runs(this::address),
                subcommand("is-master-down-by-addr", "2.8.4", "Determines whether a master Redis instance is down.", "O(1)",
                        "ip port:integer current-epoch:integer runid").runs(this::isDown),
                subcommand("ckquorum", "2.8.4", "Checks for a Redis Sentinel quorum.", "", "master-name")
                        .runs(this::checkQuorum));
    }

    private List<Command> changes() {
        return List.of(
                subcommand("monitor", "2.8.4", "Starts monitoring.", "O(1)", "name ip port:integer quorum:integer")
                        .runs(this::monitor),
                subcommand("remove", "2.8.4", "Stops monitoring.", "O(1)", "master-name").runs(this::remove),
                subcommand("reset", "2.8.4", "Resets Redis masters by name matching a pattern.",
                        "O(N) where N is the number of monitored masters", "pattern:pattern").runs(this::reset),
                subcommand("failover", "2.8.4", "Forces a Redis Sentinel failover.", "", "master-name")
                        .runs(this::failOver),
                subcommand("flushconfig", "2.8.4", "Rewrites the Redis Sentinel configuration file.", "O(1)", "")
                        .runs((_, _) -> saved(state)));
    }

    static CommandException error(String text) {
        return new CommandException(Reply.error(text));
    }

    /// Saves the file and returns OK, or throws if the save fails.
    static Reply saved(SentinelState state) {
        if (!state.durable.save()) {
            throw error("ERR Failed to save config file. Check server logs.");
        }
        return Reply.OK;
    }

    /// The master named by the subcommand's first argument.
    static MonitoredMaster master(SentinelState state, Request request) {
        return state.durable.master(request.word(2).toString())
                .orElseThrow(() -> error("ERR No such master with that name"));
    }

    private MonitoredMaster master(Request request) {
        return master(state, request);
    }

    private Reply list(Stream<? extends Instance> instances) {
        return new Reply.Array(instances.map(instance -> InstanceReply.of(state, instance)).toList());
    }

    private Reply replicas(Session session, Request request) {
        return list(master(request).replicas().stream().filter(replica -> replica.isAnnounced));
    }

    private Reply address(Session session, Request request) {
        return state.durable.master(request.word(2).toString()).map(MonitoredMaster::currentAddress)
                .<Reply>map(address -> Reply.array(Reply.bulk(state.announced(address)),
                        Reply.bulk(String.valueOf(address.port())))).orElse(Reply.NULL_ARRAY);
    }

    private static long integer(Bytes word, Reply.Error refusal) {
        return Integers.parse(word).orElseThrow(() -> new CommandException(refusal));
    }

    /// Reports whether a master is subjectively down and, if the request names a candidate, handles it as a vote request.
    private Reply isDown(Session session, Request request) {
        int port = Math.clamp(integer(request.word(3), Errors.NOT_AN_INTEGER), -1, Integer.MAX_VALUE);
        long epoch = integer(request.word(4), Errors.NOT_AN_INTEGER);
        String candidate = request.word(5).toString();
        Optional<MonitoredMaster> known = state.resolve(request.word(2).toString(), port).flatMap(address ->
                state.durable.masters().stream().filter(master -> master.address.isSame(address)).findFirst());
        // If a peer's address leads back to this sentinel, granting its own request would count one vote twice.
        boolean isVoteRequest = !candidate.equals(Vote.NO_CANDIDATE) && !candidate.equals(state.durable.id());
        Vote vote = known.filter(_ -> isVoteRequest).map(master -> node.election().requestVote(master, epoch, candidate))
                .orElse(Vote.NONE);
        boolean isDown = !state.isTilted() && known.filter(master -> master.isSubjectivelyDown).isPresent();
        return Reply.array(Reply.integer(isDown ? 1 : 0), Reply.bulk(vote.candidate()), Reply.integer(vote.epoch()));
    }

    private Reply checkQuorum(Session session, Request request) {
        MonitoredMaster master = master(request);
        long usable = 1 + master.sentinels().stream().filter(sentinel -> !sentinel.isSubjectivelyDown).count();
        boolean hasQuorum = usable >= master.quorum;
        boolean hasMajority = usable >= LeaderElection.majority(master);
        if (hasQuorum && hasMajority) {
            return Reply.simple("OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached");
        }
        String quorum = "Not enough available Sentinels to reach the specified quorum for this master";
        String majority = "Not enough available Sentinels to reach the majority and authorize a failover";
        throw error("NOQUORUM " + usable + " usable Sentinels. " + (hasQuorum ? "" : quorum)
                + (hasQuorum || hasMajority ? "" : ". ") + (hasMajority ? "" : majority));
    }

    private Reply monitor(Session session, Request request) {
        long quorum = integer(request.word(5), Reply.error("ERR Invalid quorum"));
        long port = integer(request.word(4), Reply.error("ERR Invalid port"));
        if (quorum <= 0) {
            throw error("ERR Quorum must be 1 or greater.");
        }
        String host = request.word(3).toString();
        if (state.environment.resolve(host, state.settings.resolvesNames).isEmpty()) {
            throw error("ERR Invalid IP address or hostname specified");
        }
        try {
            ServerAddress address = state.requireAddress(host, Math.clamp(port, -1, Integer.MAX_VALUE));
            MonitoredMaster master = node.membership().addMaster(request.word(2).toString(), address,
                    (int) Math.min(quorum, Integer.MAX_VALUE));
            state.event(Level.WARNING, "+monitor", master, " quorum " + master.quorum);
        } catch (IllegalArgumentException invalid) {
            throw error("ERR " + invalid.getMessage());
        }
        return saved(state);
    }

    private Reply remove(Session session, Request request) {
        MonitoredMaster master = master(request);
        state.event(Level.WARNING, "-monitor", master);
        master.instances().forEach(node.membership()::remove);
        return saved(state);
    }

    private Reply reset(Session session, Request request) {
        Glob pattern = Glob.of(request.word(2));
        List<MonitoredMaster> chosen = state.durable.masters().stream()
                .filter(master -> pattern.matches(Bytes.of(master.name))).toList();
        chosen.forEach(node.membership()::reset);
        return Reply.integer(chosen.size());
    }

    /// A forced failover needs neither a quorum nor votes.
    private Reply failOver(Session session, Request request) {
        MonitoredMaster master = master(request);
        if (master.failover.isInProgress()) {
            throw error("INPROG Failover already in progress");
        }
        if (new ReplicaSelection(state).of(master).isEmpty()) {
            throw error("NOGOODSLAVE No suitable replica to promote");
        }
        state.log(Level.NOTICE, "Executing user requested FAILOVER of '" + master.name + "'");
        node.failover().start(master);
        master.failover.isForced = true;
        return Reply.OK;
    }
}
