package readis.sentinel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;

/// The SENTINEL subcommands for inspection and fault injection.
final class SentinelDebugging {

    private final SentinelNode node;
    private final SentinelState state;

    SentinelDebugging(SentinelNode node) {
        this.node = node;
        state = node.state();
    }

    List<Command> rows() {
        return List.of(
                SentinelCommands.subcommand("debug", "7.0.0",
                        "Lists or updates the current configurable parameters of Redis Sentinel.",
                        "O(N) where N is the number of configurable parameters", "[data=parameter value]...").arity(-2)
                        .runs(this::debug),
                SentinelCommands.subcommand("info-cache", "3.2.0",
                        "Returns the cached `INFO` replies from the deployment's instances.",
                        "O(N) where N is the number of instances", "nodename...").runs(this::infoCache),
                SentinelCommands.subcommand("pending-scripts", "2.8.4",
                        "Returns information about pending scripts for Redis Sentinel.", "", "")
                        .runs((_, _) -> new Reply.Array(state.scripts.jobs().stream().map(this::job).toList())),
                SentinelCommands.subcommand("simulate-failure", "3.2.0", "Simulates failover scenarios.", "",
                        "[mode=crash-after-election:CRASH-AFTER-ELECTION | crash-after-promotion:CRASH-AFTER-PROMOTION"
                                + " | help:HELP]...").arity(-3).runs(this::simulateFailure));
    }

    private Reply debug(Session session, Request request) {
        if (request.size() == 2) {
            return new Reply.Map(Arrays.stream(Timings.Name.values())
                    .map(name -> Reply.entry(name.shown(), Reply.bulk(String.valueOf(state.timings.get(name))))).toList());
        }
        for (int i = 2; i < request.size(); i += 2) {
            String option = request.word(i).toString();
            Optional<Timings.Name> name = Timings.Name.of(option);
            if (name.isEmpty() || i + 1 == request.size()) {
                throw SentinelCommands.error(
                        "ERR Unknown option or number of arguments for SENTINEL DEBUG '" + option + "'");
            }
            Bytes value = request.word(i + 1);
            state.timings.set(name.get(), Integers.parse(value).stream().filter(number -> number > 0).findFirst()
                    .orElseThrow(() -> SentinelCommands.error(
                            "ERR Invalid argument '" + value + "' for SENTINEL DEBUG '" + option + "'")));
        }
        return Reply.OK;
    }

    private Reply infoCache(Session session, Request request) {
        List<Reply> all = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (int i = 2; i < request.size(); i++) {
            state.durable.master(request.word(i).toString()).filter(master -> seen.add(master.name)).ifPresent(master -> {
                List<Reply> infos = new ArrayList<>(List.of(cached(master)));
                master.replicas().forEach(replica -> infos.add(cached(replica)));
                all.add(Reply.bulk(master.name));
                all.add(new Reply.Array(infos));
            });
        }
        return new Reply.Array(all);
    }

    private Reply cached(Instance instance) {
        return Reply.array(Reply.integer(instance.infoAt == 0 ? 0 : state.now() - instance.infoAt),
                instance.info.<Reply>map(Reply::bulk).orElse(Reply.NULL));
    }

    private Reply job(ScriptQueue.Job job) {
        long time = job.isRunning ? state.now() - job.time : Math.max(0, job.time - state.now());
        return new Reply.Map(List.of(
                Reply.entry("argv", new Reply.Array(job.command.stream().<Reply>map(Reply::bulk).toList())),
                Reply.entry("flags", Reply.bulk(job.isRunning ? "running" : "scheduled")),
                Reply.entry("pid", Reply.bulk(String.valueOf(job.process))),
                Reply.entry(job.isRunning ? "run-time" : "run-delay", Reply.bulk(String.valueOf(time))),
                Reply.entry("retry-num", Reply.bulk(String.valueOf(job.attempts)))));
    }

    private Reply simulateFailure(Session session, Request request) {
        node.crashes().clear();
        for (int i = 2; i < request.size(); i++) {
            switch (request.word(i).toString().toLowerCase(Locale.ROOT)) {
                case "crash-after-election" -> node.crashes().add(CrashPlan.Point.AFTER_ELECTION);
                case "crash-after-promotion" -> node.crashes().add(CrashPlan.Point.AFTER_PROMOTION);
                case "help" -> {
                    return Reply.array(Reply.bulk("crash-after-election"), Reply.bulk("crash-after-promotion"));
                }
                default -> throw SentinelCommands.error("ERR Unknown failure simulation specified");
            }
        }
        return Reply.OK;
    }
}
