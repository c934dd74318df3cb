package readis.server.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import readis.server.nodes.BlockingClient;

/// A load that redis-benchmark makes: one of its own tests, or a command that it repeats.
///
/// @param test the name by which it is asked for
/// @param pipeline how many requests a client sends before it reads replies
/// @param load what redis-benchmark is told to send
record RedisBenchmark(String test, int pipeline, List<String> load) implements Workload {

    private static final int CLIENTS = 50;
    static final int KEYS = 100_000;
    private static final int RATE = 1;
    private static final int P99 = 6;
    private static final int LONGEST_WAIT = 7;
    private static final int LONG_REPLY = 20;
    private static final String ANY_KEY = "key:__rand_int__";
    private static final String GET_TTL = "get_ttl";

    static RedisBenchmark named(String test, int pipeline) {
        return new RedisBenchmark(test, pipeline, switch (test) {
            case "set_ttl" -> List.of("SET", ANY_KEY, "xxx", "EX", "1000");
            case GET_TTL -> List.of("GET", ANY_KEY);
            case "eval" -> List.of("EVAL", "return redis.call('GET', KEYS[1])", "1", ANY_KEY);
            default -> List.of("-t", test);
        });
    }

    @Override
    public int weight() {
        return test.startsWith("lrange") ? LONG_REPLY : 1;
    }

    @Override
    public Turn run(Endpoint server, int requests) throws IOException, InterruptedException {
        if (test.equals(GET_TTL)) {
            try (BlockingClient client = new BlockingClient(server.port())) {
                Filling.mortals(KEYS, System.currentTimeMillis() + TimeUnit.HOURS.toMillis(1)).into(client);
            }
        }
        return turn(server, requests);
    }

    /// Some tests need another one to prepare their data; the figure is that of the last.
    private Turn turn(Endpoint server, int requests) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("redis-benchmark", "--csv",
                "-n", String.valueOf(requests), "-r", String.valueOf(KEYS),
                "-c", String.valueOf(CLIENTS), "-P", String.valueOf(pipeline)));
        command.addAll(server.arguments());
        command.addAll(load);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        List<String> lines;
        try (BufferedReader output = process.inputReader()) {
            lines = output.lines().filter(line -> line.startsWith("\"") && !line.startsWith("\"test\"")).toList();
        }
        if (process.waitFor() != 0 || lines.isEmpty()) {
            throw new IOException("redis-benchmark did not finish " + this);
        }
        String[] cells = lines.getLast().replaceAll("\"$", "").split("\",\"");
        return new Turn(Double.parseDouble(cells[RATE]), Double.parseDouble(cells[P99]),
                Double.parseDouble(cells[LONGEST_WAIT]));
    }
}
