package readis.server.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// `--wide`: compares the CPU time of two servers for the cases of each [Dataset], to find commands that are far slower
/// than in Redis.
///
/// CPU time leaves out the client, which would limit the throughput of a long reply. The rounds are averaged, because a
/// median would drop the round that a garbage collection falls into.
///
/// @param progress gets a line for each case
record WideTrial(List<Dataset> datasets, int rounds, PrintStream progress) {

    private static final long ROUND_NANOS = Duration.ofMillis(30).toNanos();
    /// A short round may pay for collecting an earlier case's garbage. So a case above this ratio is timed again, in long
    /// rounds, and that result counts.
    private static final double SUSPECT_RATIO = 2;
    private static final long LONG_ROUND_NANOS = Duration.ofMillis(150).toNanos();
    private static final long WARM_UP_STEP_NANOS = Duration.ofMillis(150).toNanos();
    private static final int MAX_WARM_UP_STEPS = 20;
    /// A slow case gets a shorter pipeline, which redis-server finishes in about this time.
    private static final long PIPELINE_NANOS = Duration.ofMillis(5).toNanos();
    private static final int MAX_DEPTH = 100;

    /// A server under measurement.
    ///
    /// @param process its folder in `/proc`
    private record Side(Path process, BlockingClient client) implements AutoCloseable {

        Side(LocalServer server) throws IOException {
            this(Path.of("/proc", String.valueOf(server.process().pid())), new BlockingClient(server.port()));
        }

        /// Repeats `pipeline` for at least `nanos`, and returns the CPU time per case, in nanoseconds.
        double time(Pipeline pipeline, long nanos) throws IOException {
            ThreadTimes before = ThreadTimes.read(process);
            long start = System.nanoTime();
            long cases = 0;
            do {
                pipeline.run(client);
                cases += pipeline.depth();
            } while (System.nanoTime() - start < nanos);
            return ThreadTimes.read(process).workSince(before) / (double) cases;
        }

        /// Repeats `pipeline` until the JIT compiler is nearly idle.
        void warmUp(Pipeline pipeline) throws IOException {
            for (int step = 0; step < MAX_WARM_UP_STEPS; step++) {
                ThreadTimes before = ThreadTimes.read(process);
                time(pipeline, WARM_UP_STEP_NANOS);
                ThreadTimes after = ThreadTimes.read(process);
                if (after.compilationSince(before) < after.workSince(before) / 10) {
                    return;
                }
            }
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    /// Returns the results as a table. Deletes all data of both servers.
    String run(LocalServer redisServer, LocalServer readisServer) throws IOException {
        if (!Files.exists(Path.of("/proc/self/schedstat"))) {
            throw new IOException("--wide needs /proc/PID/schedstat, which this system lacks: run it on Linux");
        }
        int cases = datasets.stream().mapToInt(dataset -> dataset.cases().size()).sum();
        RemainingTime rest = new RemainingTime(cases, System::nanoTime);
        List<WideResult> results = new ArrayList<>();
        for (Dataset dataset : datasets) {
            try (Side redis = new Side(redisServer); Side readis = new Side(readisServer)) {
                dataset.into(redis.client());
                dataset.into(readis.client());
                for (String line : dataset.cases()) {
                    progress.printf("%s %s: %s; %s%n", dataset.name(), dataset.size(), line, rest);
                    if (hasCommands(redis.client(), line)) {
                        results.add(compare(dataset, line, redis, readis));
                    } else {
                        progress.println("skipped: redis-server lacks a command; select a newer one with --against");
                    }
                    rest.finishRound();
                }
            }
        }
        if (results.isEmpty()) {
            throw new IOException("every case was skipped");
        }
        return WideResult.table(results);
    }

    private static boolean hasCommands(BlockingClient client, String line) throws IOException {
        for (String command : Dataset.commands(line)) {
            if (client.ask("COMMAND", "INFO", command).equals(Reply.array(Reply.NULL))) {
                return false;
            }
        }
        return true;
    }

    private WideResult compare(Dataset dataset, String line, Side redis, Side readis) throws IOException {
        Bytes dump = line.contains("<dump>") ? ((Reply.Bulk) redis.client().ask("DUMP", "k")).value() : Bytes.EMPTY;
        List<Request> requests = dataset.requests(line, dump);
        Pipeline size = new Pipeline(dataset.sizeRequests(), 1);
        List<Reply> sizeBefore = size.run(redis.client());
        double estimate = redis.time(new Pipeline(requests, 1), ROUND_NANOS);
        Pipeline pipeline = new Pipeline(requests, Math.clamp((long) (PIPELINE_NANOS / estimate), 1, MAX_DEPTH));
        WideResult result = measure(dataset, line, redis, readis, pipeline, ROUND_NANOS);
        if (result.ratio() > SUSPECT_RATIO) {
            result = measure(dataset, line, redis, readis, pipeline, LONG_ROUND_NANOS);
        }
        if (!size.run(redis.client()).equals(sizeBefore) || !size.run(readis.client()).equals(sizeBefore)) {
            throw new IOException("'%s' must leave the size of its data unchanged: correct it in cases.txt".formatted(line));
        }
        return result;
    }

    private WideResult measure(Dataset dataset, String line, Side redis, Side readis, Pipeline pipeline, long roundNanos)
            throws IOException {
        readis.warmUp(pipeline);
        double redisNanos = 0;
        double readisNanos = 0;
        for (int round = 0; round < rounds; round++) {
            redisNanos += redis.time(pipeline, roundNanos) / rounds;
            readisNanos += readis.time(pipeline, roundNanos) / rounds;
        }
        return new WideResult(dataset, line, redisNanos, readisNanos);
    }
}
