package readis.server.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.Interruption;
import readis.server.nodes.LocalServer;
import readis.server.nodes.TemporaryFolder;
import readis.server.process.ServerCommandLine;
import readis.tls.LocalCertificates;

/// `./readis bench`: Readis and redis-server side by side, on this machine, in this minute.
///
/// Absolute figures say more about a machine than about a server, and they change with whatever else the machine does.
/// So the two servers take turns, round by round, and only the ratio of their medians is shown.
@CommandLine.Command(name = "bench", sortOptions = false,
        description = "Measure Readis side by side with the redis-server on the PATH.",
        footer = {"", "Needs redis-server and redis-benchmark (Debian: apt-get install redis-server)."})
public final class BenchCommand implements Callable<Integer> {

    private static final int STRINGS = 1_000_000;
    /// Few enough for redis-server to finish a full sync before the writes exceed a replica's output buffer limit.
    private static final int STRINGS_UNDER_LOAD = 200_000;
    private static final int SMALL_SOAK = 50_000;
    private static final int LARGE_SOAK = 1_000_000;
    private static final int USUAL_REQUESTS = 100_000;
    private static final int MIXED_WRITES = 3_000_000;
    private static final int HASHES = 100_000;
    /// What redis-benchmark runs by itself.
    private static final String WHOLE_SET = "ping_inline,ping_mbulk,set,get,incr,lpush,rpush,lpop,rpop,sadd,hset,spop,zadd,"
            + "zpopmin,lrange_100,lrange_300,lrange_500,lrange_600,mset";
    private static final int SETTLING_SECONDS = 6;
    private static final List<String> NOTHING_KEPT = List.of("--save", "", "--appendonly", "no");
    private static final List<String> LOG_KEPT = List.of("--save", "", "--appendonly", "yes", "--appendfsync", "everysec");
    private static final List<String> NEVER_REWRITTEN =
            List.of("--save", "", "--appendonly", "yes", "--auto-aof-rewrite-percentage", "0");

    @CommandLine.Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
            description = "Measured rounds per server (${DEFAULT-VALUE}).")
    private int rounds;

    @CommandLine.Option(names = "--tests", paramLabel = "TEST", split = ",", defaultValue = WHOLE_SET,
            description = {"redis-benchmark's tests (${DEFAULT-VALUE}), and",
                "fan_out: one publisher, 100 subscribers,",
                "set_100kb, set_1mb, get_1mb, get_10mb: large values,",
                "set_ttl, get_ttl: every key has a time to live,",
                "dying_keys: GET while a million keys expire,",
                "get_bgsave: GET while a million keys are saved,",
                "eval: a script that calls GET."})
    private List<String> tests;

    @CommandLine.Option(names = "--pipelines", paramLabel = "DEPTH", split = ",", defaultValue = "1,16",
            description = "Pipeline depths (${DEFAULT-VALUE}).")
    private List<Integer> pipelines;

    @CommandLine.Option(names = "--requests", paramLabel = "N",
            description = "Requests per round, times the pipeline depth; fewer for large ones. By default, enough for "
                    + "two seconds of each of the --tests, and " + USUAL_REQUESTS + " for --replica and --cluster.")
    private Optional<Integer> fixedRequests = Optional.empty();

    @CommandLine.Option(names = "--wide",
            description = "Instead of throughput, compare CPU time for every family of commands, on small and large values "
                    + "(Linux only). Then --tests selects commands or families, such as zrange or hash.")
    private boolean wide;

    @CommandLine.Option(names = "--memory",
            description = "Also measure resident memory with the same data, after MEMORY PURGE.")
    private boolean memory;

    @CommandLine.Option(names = "--appendonly", description = "Enable the AOF on both, with appendfsync everysec.")
    private boolean appendonly;

    @CommandLine.Option(names = "--tls", description = "Run the --tests over mutual TLS, with generated certificates.")
    private boolean tls;

    @CommandLine.Option(names = "--disk",
            description = "Also time saving and loading data of all types, and writes to large values during BGSAVE.")
    private boolean disk;

    @CommandLine.Option(names = "--replica",
            description = "Also measure replication: write throughput, lag and a full sync of a million strings.")
    private boolean replica;

    @CommandLine.Option(names = "--saturate",
            description = "Also measure a replica's lag and full sync while clients saturate its master.")
    private boolean saturate;

    @CommandLine.Option(names = "--failover",
            description = "Also measure the write outage during a Sentinel failover.")
    private boolean failover;

    @CommandLine.Option(names = "--cluster",
            description = "Also measure a cluster of three masters: throughput and slot migration.")
    private boolean cluster;

    @CommandLine.Option(names = "--soak", paramLabel = "SECONDS",
            description = "Also overwrite keys for this long, and measure peak memory and latency.")
    private long soakSeconds;

    @CommandLine.Option(names = "--tags",
            description = "Also time deleting 10,000 keys by tag and by name.")
    private boolean tags;

    @CommandLine.Option(names = "--acl", description = "Also measure CPU time for 10,000 users and 5,000 key patterns.")
    private boolean acl;

    @CommandLine.Option(names = "--against", paramLabel = "PROGRAM", defaultValue = "redis-server",
            description = "The redis-server to measure against (${DEFAULT-VALUE}).")
    private String binary;

    @CommandLine.Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
    private boolean help;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() {
        try (Interruption interruption = new Interruption()) {
            return call(interruption);
        }
    }

    private int call(Interruption interruption) {
        try {
            measure();
            return CommandLine.ExitCode.OK;
        } catch (IOException | InterruptedException failed) {
            System.err.println("bench: " + (interruption.happened() ? "stopped" : failed.getMessage()));
            return CommandLine.ExitCode.SOFTWARE;
        }
    }

    private void measure() throws IOException, InterruptedException {
        if (rounds < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--rounds must be at least 1, not " + rounds);
        }
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            if (wide) {
                wide(folder.path().resolve("wide"));
            } else {
                speed(folder.path().resolve("speed"));
            }
            if (memory) {
                footprints(folder.path());
            }
            if (disk) {
                disk(folder.path().resolve("disk"));
                largeValues(folder.path().resolve("large"));
            }
            replicas(folder.path());
            if (failover) {
                failover(folder.path().resolve("failover"));
            }
            if (cluster) {
                cluster(folder.path().resolve("cluster"));
            }
            if (soakSeconds > 0) {
                soak(folder.path());
            }
            if (tags) {
                tags(folder.path().resolve("tags"));
            }
            if (acl) {
                acl(folder.path().resolve("acl"));
            }
        }
    }

    private void replicas(Path folder) throws IOException, InterruptedException {
        if (replica) {
            replication(folder);
        }
        if (saturate) {
            saturation(folder.resolve("saturation"));
        }
    }

    private void speed(Path folder) throws IOException, InterruptedException {
        if (tls && tests.contains(FanOut.NAME)) {
            throw new IOException(FanOut.NAME + " has its own client, which cannot use --tls");
        }
        List<String> settings = appendonly ? LOG_KEPT : NOTHING_KEPT;
        try (LocalServer redis = redis(folder, settings); LocalServer readis = readis(folder, settings)) {
            new SpeedTrial(workloads(), rounds, fixedRequests,
                    tls ? Optional.of(LocalCertificates.generate(folder)) : Optional.empty()).run(redis, readis);
        }
    }

    private void wide(Path folder) throws IOException {
        CommandLine.ParseResult given = spec.commandLine().getParseResult();
        if (Stream.of("--tls", "--pipelines", "--requests").anyMatch(given::hasMatchedOption)) {
            throw new IOException("--wide has its own client: omit --tls, --pipelines and --requests");
        }
        List<Dataset> datasets = given.hasMatchedOption("--tests") ? Dataset.select(Dataset.all(), tests) : Dataset.all();
        List<String> settings = appendonly ? LOG_KEPT : NOTHING_KEPT;
        try (LocalServer redis = redis(folder, settings); LocalServer readis = readis(folder, settings)) {
            System.out.print(new WideTrial(datasets, rounds, System.err).run(redis, readis));
        }
    }

    private LocalServer redis(Path folder, List<String> settings) throws IOException {
        return LocalServer.start("redis-server", List.of(binary), Files.createDirectories(folder.resolve("redis")),
                settings);
    }

    private static LocalServer readis(Path folder, List<String> settings) throws IOException {
        return LocalServer.start("readis", ServerCommandLine.readis(), Files.createDirectories(folder.resolve("readis")),
                settings);
    }

    private void footprints(Path folder) throws IOException, InterruptedException {
        List<Footprint> footprints = new ArrayList<>();
        for (Filling filling : List.of(Filling.NOTHING, Filling.strings(STRINGS), Filling.hashes(HASHES))) {
            System.err.println("memory: " + filling.name());
            footprints.add(new Footprint(filling, measure(redis(folder, NOTHING_KEPT), filling),
                    measure(readis(folder, NOTHING_KEPT), filling)));
        }
        System.out.print("\n" + Footprint.table(footprints));
    }

    /// A JVM takes a moment until it has given back all that it need not keep.
    private static long measure(LocalServer fresh, Filling filling) throws IOException, InterruptedException {
        try (fresh; BlockingClient client = new BlockingClient(fresh.port())) {
            filling.into(client);
            client.ask("MEMORY", "PURGE");
            TimeUnit.SECONDS.sleep(SETTLING_SECONDS);
            return fresh.residentBytes();
        }
    }

    private void disk(Path folder) throws IOException, InterruptedException {
        Filling filling = Filling.mixed(MIXED_WRITES);
        Path aof = folder.resolve("aof");
        DiskTrial redis = new DiskTrial(() -> redis(folder, NOTHING_KEPT), () -> redis(aof, NEVER_REWRITTEN));
        DiskTrial readis = new DiskTrial(() -> readis(folder, NOTHING_KEPT), () -> readis(aof, NEVER_REWRITTEN));
        redis.prepare(filling);
        readis.prepare(filling);
        for (int round = 0; round < rounds; round++) {
            System.err.printf("disk: round %s of %s%n", round + 1, rounds);
            redis.round();
            readis.round();
        }
        System.out.print("\n" + DiskTrial.table(filling, redis, readis));
    }

    private void largeValues(Path folder) throws IOException, InterruptedException {
        try (LocalServer redis = redis(folder, NOTHING_KEPT); LocalServer readis = readis(folder, NOTHING_KEPT)) {
            new SnapshotPauseTrial(rounds).run(redis, readis);
        }
    }

    private void replication(Path folder) throws IOException, InterruptedException {
        Filling filling = Filling.strings(STRINGS);
        int requests = fixedRequests.orElse(USUAL_REQUESTS);
        List<String> settings = ReplicationTrial.SETTINGS;
        Path replicas = folder.resolve("replicas");
        try (ReplicationTrial redis = new ReplicationTrial(redis(folder, settings), redis(replicas, settings), filling);
                ReplicationTrial readis =
                        new ReplicationTrial(readis(folder, settings), readis(replicas, settings), filling)) {
            for (int round = 0; round < rounds; round++) {
                System.err.printf("replica: round %s of %s%n", round + 1, rounds);
                redis.round(requests);
                readis.round(requests);
            }
            System.out.print("\n" + ReplicationTrial.table(filling, redis, readis));
        }
    }

    private void saturation(Path folder) throws IOException, InterruptedException {
        Filling filling = Filling.strings(STRINGS_UNDER_LOAD);
        List<String> settings = ReplicationTrial.SETTINGS;
        Path replicas = folder.resolve("replicas");
        try (SaturationTrial redis = new SaturationTrial(redis(folder, settings), redis(replicas, settings), filling);
                SaturationTrial readis =
                        new SaturationTrial(readis(folder, settings), readis(replicas, settings), filling)) {
            System.err.println("saturate: warming up");
            redis.warmUp();
            readis.warmUp();
            for (int round = 0; round < rounds; round++) {
                System.err.printf("saturate: round %s of %s%n", round + 1, rounds);
                redis.round();
                readis.round();
            }
            System.out.print("\n" + SaturationTrial.table(redis, readis));
        }
    }

    private void failover(Path folder) throws IOException, InterruptedException {
        List<String> server = List.of(binary);
        try (FailoverTrial redis = new FailoverTrial(folder.resolve("redis"), server, server);
                FailoverTrial readis = new FailoverTrial(folder.resolve("readis"), server, ServerCommandLine.readis())) {
            for (int round = 0; round < rounds; round++) {
                System.err.printf("failover: round %s of %s%n", round + 1, rounds);
                redis.kill();
                readis.kill();
                redis.recover();
                readis.recover();
            }
            System.out.print("\n" + FailoverTrial.table(redis, readis));
        }
    }

    private void cluster(Path folder) throws IOException, InterruptedException {
        int requests = fixedRequests.orElse(USUAL_REQUESTS);
        try (ClusterTrial redis = new ClusterTrial(folder.resolve("redis"), List.of(binary));
                ClusterTrial readis = new ClusterTrial(folder.resolve("readis"), ServerCommandLine.readis())) {
            readis.warmUp(requests);
            for (int round = 0; round < rounds; round++) {
                System.err.printf("cluster: round %s of %s%n", round + 1, rounds);
                redis.round(requests);
                readis.round(requests);
            }
            System.out.print("\n" + ClusterTrial.table(redis, readis));
        }
    }

    private void soak(Path folder) throws IOException, InterruptedException {
        List<SoakTrial> trials = new ArrayList<>();
        for (Filling filling : List.of(Filling.pages(SMALL_SOAK), Filling.pages(LARGE_SOAK))) {
            System.err.printf(Locale.ROOT, "soak: %s, %,d s with each server%n", filling.name(), soakSeconds);
            trials.add(new SoakTrial(filling, SoakTrial.soak(redis(folder, NOTHING_KEPT), filling, soakSeconds),
                    SoakTrial.soak(readis(folder, NOTHING_KEPT), filling, soakSeconds)));
        }
        System.out.print("\n" + SoakTrial.table(soakSeconds, trials));
    }

    private void tags(Path folder) throws IOException, InterruptedException {
        List<String> settings = Stream.concat(NOTHING_KEPT.stream(), TagTrial.MODULE.stream()).toList();
        try (TagTrial redis = TagTrial.byNames(redis(folder, NOTHING_KEPT));
                TagTrial readis = TagTrial.byTag(readis(folder, settings))) {
            redis.warmUp();
            readis.warmUp();
            for (int round = 0; round < rounds; round++) {
                System.err.printf("tags: round %s of %s%n", round + 1, rounds);
                redis.round();
                readis.round();
            }
            System.out.print("\n" + TagTrial.table(redis, readis));
        }
    }

    private void acl(Path folder) throws IOException {
        try (AclTrial redis = new AclTrial(redis(folder, NOTHING_KEPT));
                AclTrial readis = new AclTrial(readis(folder, NOTHING_KEPT))) {
            System.out.print("\n" + AclTrial.compare(redis, readis, rounds));
        }
    }

    private List<Workload> workloads() {
        return pipelines.stream()
                .flatMap(pipeline -> tests.stream().map(test -> Workload.named(test, pipeline))).toList();
    }
}
