package readis.server.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// How long one server takes to save its data, and a new process to load them: seconds, round by round.
///
/// The time of loading is what the server itself writes into its log: both write the same line, and neither counts how long
/// its process took to start.
final class DiskTrial {

    private static final Pattern LOADED = Pattern.compile("DB loaded from (?:disk|incr file \\S+): ([0-9.]+) seconds");
    private static final long PATIENCE_MILLIS = 10;
    private static final int SAVES = 3;

    /// Starts a server, always in the same folder.
    interface Launch {
        LocalServer start() throws IOException;
    }

    private final Launch launch;
    private final Launch launchWithAof;
    private final List<Double> savings = new ArrayList<>();
    private final List<Double> loadings = new ArrayList<>();
    private final List<Double> replays = new ArrayList<>();

    /// @param launchWithAof uses another folder, and never rewrites its AOF
    DiskTrial(Launch launch, Launch launchWithAof) {
        this.launch = launch;
        this.launchWithAof = launchWithAof;
    }

    /// Leaves `filling` in a snapshot, and in an AOF.
    void prepare(Filling filling) throws IOException {
        try (LocalServer contestant = launch.start(); BlockingClient client = new BlockingClient(contestant.port())) {
            filling.into(client);
            client.ask("SAVE");
        }
        try (LocalServer contestant = launchWithAof.start(); BlockingClient client = new BlockingClient(contestant.port())) {
            filling.into(client);
        }
    }

    /// One process loads the snapshot and saves it again. Another loads the AOF.
    void round() throws IOException, InterruptedException {
        try (LocalServer contestant = launch.start()) {
            loadings.add(secondsOfLoading(contestant));
            try (BlockingClient client = new BlockingClient(contestant.port())) {
                for (int save = 0; save < SAVES; save++) {
                    savings.add(secondsOfSaving(client));
                }
            }
        }
        try (LocalServer contestant = launchWithAof.start()) {
            replays.add(secondsOfLoading(contestant));
        }
    }

    private static double secondsOfLoading(LocalServer contestant) throws IOException, InterruptedException {
        while (true) {
            Matcher line = LOADED.matcher(Files.readString(contestant.log()));
            if (line.find()) {
                return Double.parseDouble(line.group(1));
            }
            if (!contestant.process().isAlive()) {
                throw new IOException(contestant.name() + " ended before it had loaded its data");
            }
            TimeUnit.MILLISECONDS.sleep(PATIENCE_MILLIS);
        }
    }

    private static double secondsOfSaving(BlockingClient client) throws IOException {
        long start = System.nanoTime();
        client.ask("SAVE");
        return (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    /// What two servers' trials gave, as a Markdown table of ratios of medians.
    static String table(Filling filling, DiskTrial redis, DiskTrial readis) {
        return String.format(Locale.ROOT, """
                Below 1.00 Readis takes less time.

                | time for %s | Readis / redis-server |
                |---|---|
                | SAVE | %.2f |
                | loading the snapshot | %.2f |
                | loading the AOF | %.2f |
                """, filling.name(), Comparison.median(readis.savings) / Comparison.median(redis.savings),
                Comparison.median(readis.loadings) / Comparison.median(redis.loadings),
                Comparison.median(readis.replays) / Comparison.median(redis.replays));
    }
}
