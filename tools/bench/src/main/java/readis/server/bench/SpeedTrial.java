package readis.server.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.server.nodes.BlockingClient;
import readis.server.nodes.FreePorts;
import readis.server.nodes.LocalServer;
import readis.tls.LocalCertificates;

/// Throughput and latency: runs each workload on both servers in alternating rounds, and prints its row of the table.
///
/// @param requests per round, to be multiplied by the pipeline depth; if empty, [RoundLength] chooses
/// @param tls present if the load goes through TLS
record SpeedTrial(List<Workload> workloads, int rounds, Optional<Integer> requests, Optional<LocalCertificates> tls) {

    private static final int WARM_UP_ROUNDS = 1;
    private static final int WARM_UP_REQUESTS = 2_000_000;

    void run(LocalServer redisServer, LocalServer readisServer) throws IOException, InterruptedException {
        Endpoint redis = warmUp(redisServer);
        Endpoint readis = warmUp(readisServer);
        RemainingTime rest = new RemainingTime(workloads.size() * (WARM_UP_ROUNDS + rounds), System::nanoTime);
        List<Comparison> comparisons = new ArrayList<>();
        System.out.print(Comparison.HEADER);
        try {
            for (Workload workload : workloads) {
                comparisons.add(compare(workload, redis, readis, rest));
                System.out.print(comparisons.getLast().row());
            }
        } finally {
            System.out.print(Comparison.lastRow(comparisons));
        }
    }

    /// A JVM reaches its full speed after some seconds of work.
    private Endpoint warmUp(LocalServer fresh) throws IOException, InterruptedException {
        System.err.println("warming up " + fresh.name());
        Endpoint endpoint = tls.isPresent() ? openTlsPort(fresh, tls.get()) : Endpoint.plain(fresh.port());
        Workload.named("set", 16).run(endpoint, WARM_UP_REQUESTS);
        return endpoint;
    }

    private static Endpoint openTlsPort(LocalServer server, LocalCertificates files) throws IOException {
        String port = String.valueOf(FreePorts.next());
        try (BlockingClient client = new BlockingClient(server.port())) {
            client.ask("CONFIG", "SET", "tls-cert-file", files.certificateFile().toString(),
                    "tls-key-file", files.keyFile().toString(), "tls-ca-cert-file", files.caFile().toString(),
                    "tls-port", port);
        } catch (IOException refused) {
            throw new IOException(server.name() + " did not open a TLS port. Was it built with TLS? " + refused.getMessage(),
                    refused);
        }
        return new Endpoint(server.port(), Stream.concat(Stream.of("-p", port), files.clientArguments().stream()).toList());
    }

    private Comparison compare(Workload workload, Endpoint redis, Endpoint readis, RemainingTime rest)
            throws IOException, InterruptedException {
        Comparison comparison = new Comparison(workload, new ArrayList<>(), new ArrayList<>());
        System.err.printf("%s -P %s: warming up; %s%n", workload.test(), workload.pipeline(), rest);
        int load = warmUp(workload, redis, readis);
        rest.finishRound();
        while (comparison.redis().size() < rounds) {
            System.err.printf("%s -P %s: round %s of %s, %s requests; %s%n", workload.test(), workload.pipeline(),
                    comparison.redis().size() + 1, rounds, load, rest);
            Turn redisTurn = workload.run(redis, load);
            Turn readisTurn = workload.run(readis, load);
            double seconds = workload.seconds(load, Math.max(redisTurn.rate(), readisTurn.rate()));
            if (requests.isEmpty() && RoundLength.isTooShort(seconds)) {
                load = RoundLength.adjusted(load, seconds);
            } else {
                comparison.redis().add(redisTurn);
                comparison.readis().add(readisTurn);
                rest.finishRound();
            }
        }
        return comparison;
    }

    /// Runs a round that does not count, and returns the number of requests for those that do. A JVM compiles what has
    /// been called often, so this round has as many requests for long replies as for short ones.
    private int warmUp(Workload workload, Endpoint redis, Endpoint readis) throws IOException, InterruptedException {
        int unpipelined = requests.orElse(RoundLength.FIRST_GUESS);
        int load = Math.clamp((long) unpipelined * workload.pipeline() / workload.weight(), 1, Integer.MAX_VALUE);
        int first = Math.max(load, workload.warmUpRequests(unpipelined));
        double rate = Math.max(workload.run(redis, first).rate(), workload.run(readis, first).rate());
        return requests.isPresent() ? load : RoundLength.adjusted(first, workload.seconds(first, rate));
    }
}
