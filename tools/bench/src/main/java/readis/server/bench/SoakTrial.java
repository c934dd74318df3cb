package readis.server.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.LocalServer;

/// A server whose data are written anew again and again, and do not grow: how large its process gets meanwhile, and how long
/// another client has to wait at most.
///
/// @param redis what redis-server did
/// @param readis what Readis did
record SoakTrial(Filling filling, Result redis, Result readis) {

    /// In seconds.
    private static final long WARM_UP = 3;
    private static final double MEGABYTE = 1 << 20;
    private static final double MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    /// @param resident bytes of the process that were in memory, at most
    /// @param longestWait for the reply to a PING, in ns, at most
    /// @param rate how many strings were written a second
    record Result(long resident, long longestWait, long rate) {
    }

    /// Fills the server, lets it compile what it runs, and goes on writing for so many seconds.
    static Result soak(LocalServer server, Filling filling, long seconds) throws IOException, InterruptedException {
        try (server; BlockingClient writer = new BlockingClient(server.port()); Witness witness = new Witness(server)) {
            write(filling, writer, WARM_UP);
            witness.begin();
            long rate = write(filling, writer, seconds);
            return new Result(witness.resident(), witness.longestWait(), rate);
        }
    }

    /// Writes all data again and again, until so many seconds have passed. Returns how many strings it wrote a second.
    private static long write(Filling filling, BlockingClient writer, long seconds) throws IOException {
        long begin = System.nanoTime();
        long elapsed = 0;
        long written = 0;
        while (elapsed < TimeUnit.SECONDS.toNanos(seconds)) {
            filling.into(writer);
            written += filling.count();
            elapsed = System.nanoTime() - begin;
        }
        return written * TimeUnit.SECONDS.toNanos(1) / elapsed;
    }

    /// The results as a Markdown table.
    static String table(long seconds, Iterable<SoakTrial> trials) {
        StringBuilder table = new StringBuilder("""
                All data were written anew for %,d seconds. What grows from an hour to the next is a leak.

                | data | server | resident at most | longest wait for a PING | written a second |
                |---|---|---|---|---|
                """.formatted(seconds));
        for (SoakTrial trial : trials) {
            table.append(trial.row("redis-server", trial.redis)).append(trial.row("Readis", trial.readis));
        }
        return table.toString();
    }

    private String row(String server, Result result) {
        return "| %s | %s | %.0f MB | %.0f ms | %,d |%n".formatted(filling.name(), server, result.resident / MEGABYTE,
                result.longestWait / MILLISECOND, result.rate);
    }
}
