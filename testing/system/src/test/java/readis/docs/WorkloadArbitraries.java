package readis.docs;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.seed.Seed;
import readis.server.Server;
import readis.workload.Workload;

/// The [Workload] for jqwik. A failing conversation shrinks by losing requests.
///
/// @param isKept which of the workload's requests are used
record WorkloadArbitraries(Workload workload, Predicate<Request> isKept) {

    private static final String CHANGED = "changed data (if a write never does, give it better values in domains.txt)";

    static final CommandTable TABLE = new Server(InstantSource.system(), Seed.random()).table();

    static final WorkloadArbitraries ALL = new WorkloadArbitraries(Workload.of(TABLE), _ -> true);

    /// What Redis 7.2 can run.
    static final WorkloadArbitraries OF_REDIS = new WorkloadArbitraries(ALL.workload.upTo("7.2.0")
            .without(command -> command.module().isPresent() || Differences.isNewerThanOracle(command)), _ -> true);

    /// What Redis 7.2 must answer exactly as Readis does. Left out, line by line: figures of the implementation, choices of
    /// chance or the clock, unspecified orders, and three of the listed differences.
    static final WorkloadArbitraries COMPARABLE = OF_REDIS.without("""
            (MEMORY|OBJECT IDLETIME|DUMP|LOLWUT).*
            RANDOMKEY|SPOP \\S*|XADD.* \\* .*
            .?SCAN(?!.* COUNT ).*|SORT(?=.* BY )(?=.* ALPHA).*
            GEO.* STOREDIST.*|XAUTOCLAIM.* COUNT 9223372036854775807.*|RESTORE.* 9223372036854775807 .*""").with("""
            [spop, scan, sscan, hscan, zscan]
            count = 1000
            count ~ 0, -1, <no-integer>""");

    WorkloadArbitraries with(String domains) {
        return new WorkloadArbitraries(workload.with(domains), isKept);
    }

    /// A copy without the requests that match one of these lines of regular expressions.
    WorkloadArbitraries without(String patterns) {
        Pattern excluded = Pattern.compile(patterns.replace('\n', '|'), Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
        return new WorkloadArbitraries(workload, isKept.and(request -> !excluded.matcher(request.toString()).matches()));
    }

    Arbitrary<Request> requests(String topic) {
        return Arbitraries.randomValue(random -> workload.request(topic, random)).filter(isKept);
    }

    Arbitrary<Conversation> conversations() {
        return Arbitraries.oneOf(workload.topics().stream().map(topic -> conversations(topic, requests(topic))).toList());
    }

    /// Mostly the topic's setup, and then `requests`.
    Arbitrary<Conversation> conversations(String topic, Arbitrary<Request> requests) {
        Arbitrary<List<Request>> setup = Arbitraries.frequencyOf(Tuple.of(1, Arbitraries.just(List.of())),
                Tuple.of(5, Arbitraries.randomValue(random -> workload.setup(topic, random))));
        return Combinators.combine(setup, requests.list().ofMaxSize(40).withSizeDistribution(RandomDistribution.uniform()))
                .as((first, rest) -> new Conversation(Stream.concat(first.stream(), rest.stream()).toList()))
                .withoutEdgeCases();
    }

    /// Counts a request for [#requireChangesByEveryWrite].
    static void changedData(Request request) {
        TABLE.find(request).ifPresent(command -> Statistics.label(CHANGED).collect(command.fullName()));
    }

    /// Fails the running property unless each write command of the workload has changed data in some try. Only
    /// MIGRATE is not in the workload: it needs a second server, and the simulator runs it.
    void requireChangesByEveryWrite() {
        Statistics.label(CHANGED).coverage(changed -> workload.commands().stream()
                .filter(command -> command.has(CommandFlag.WRITE)).map(Command::fullName)
                .forEach(name -> changed.check(name).count(count -> count > 0)));
    }
}
