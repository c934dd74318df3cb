package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The differences of `docs/manual/differences.md` that concern INFO, shown on both servers.
class InfoDifferencesOracleTest extends OnBothServers {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /// Both servers have the same fields, except for those that the page lists.
    @Test
    void infoShowsWhatIsMeasured() {
        Stream.of(toRedis, toReadis).forEach(InfoDifferencesOracleTest::doSomething);
        assertListed("Fields that INFO leaves out", figures(toRedis), figures(toReadis));
        assertListed("Fields that INFO adds", figures(toReadis), figures(toRedis));
    }

    private static void doSomething(WireClient client) {
        client.call("SET k v");
        client.call("NONSENSE");
        client.call("CONFIG SET appendonly yes");
        client.call("PING");
    }

    private static Set<String> figures(WireClient client) {
        return client.call("INFO everything").toString().lines().flatMap(line -> Stream.of(line.split("\\\\r\\\\n")))
                .map(String::strip).filter(line -> line.matches("[a-z0-9_|A-Z-]+:.*"))
                .map(line -> line.substring(0, line.indexOf(':'))).collect(Collectors.toCollection(TreeSet::new));
    }

    /// The code spans under `heading` must be exactly the `fields` that are not among `others`.
    private void assertListed(String heading, Set<String> fields, Set<String> others) {
        differences.named("info-fields");
        String page = Repository.read(Repository.here().docs().resolve("manual/differences.md"));
        String section = page.replaceFirst("(?s).*\n### " + heading + "\n", "").replaceFirst("(?s)\n#.*", "");
        List<String> listed = CODE.matcher(section).results().map(found -> found.group(1)).toList();
        assertThat(fields).filteredOn(field -> !others.contains(field) && !listed.contains(field))
                .as("add these, in backticks, to the table '%s' in docs/manual/differences.md", heading).isEmpty();
        assertThat(listed).filteredOn(field -> others.contains(field) || !fields.contains(field))
                .as("remove these from the table '%s' in docs/manual/differences.md", heading).isEmpty();
    }

    @Test
    void theFragmentationRatioOfASmallServerIsInTheThousands() {
        differences.named("fragmentation-ratio");
        // Redis samples its memory in a timer.
        await(() -> number(toRedis, "used_memory_rss") > 0);
        assertThat(number(toRedis, "mem_fragmentation_ratio")).isLessThan(100);
        assertThat(number(toReadis, "mem_fragmentation_ratio")).isGreaterThan(1000);
    }

    @Test
    void aSnapshotCountsNoFork() {
        differences.named("fork-figures");
        for (WireClient client : List.of(toRedis, toReadis)) {
            client.call("BGSAVE");
            await(() -> number(client, "rdb_saves") == 1 && number(client, "rdb_bgsave_in_progress") == 0);
        }
        assertThat(number(toRedis, "total_forks")).isOne();
        assertThat(List.of("total_forks", "latest_fork_usec", "rdb_last_cow_size"))
                .allSatisfy(field -> assertThat(number(toReadis, field)).isZero());
    }

    @Test
    void anInterpreterStartsLaterAndTakesMoreMemory() {
        differences.named("lua-figures");
        List<String> fields = List.of("used_memory_lua", "used_memory_vm_functions");
        assertThat(fields).allSatisfy(field -> assertThat(number(toRedis, field)).isBetween(20_000.0, 50_000.0));
        assertThat(number(toReadis, "used_memory_vm_functions")).isZero();
        toReadis.call(Request.of("EVAL", "return 1", "0"));
        toReadis.call(Request.of("FUNCTION", "LOAD", "#!lua name=one\nredis.register_function('f', function() end)"));
        assertThat(fields).allSatisfy(field -> assertThat(number(toReadis, field)).isBetween(60_000.0, 150_000.0));
    }

    @Test
    void aClientWithSmallRequestsHasSmallBuffers() {
        differences.named("client-buffer-figures");
        // Redis adds up its clients' memory in a timer.
        await(() -> number(toRedis, "mem_clients_normal") > 20_000);
        assertThat(number(toReadis, "mem_clients_normal")).isLessThan(10_000);
    }

    private static double number(WireClient client, String field) {
        String line = ((Reply.Bulk) client.call("INFO")).value().toString().lines()
                .filter(each -> each.startsWith(field + ":")).findFirst().orElseThrow();
        return Double.parseDouble(line.substring(field.length() + 1));
    }

    /// The sections, and their order.
    @Test
    void theSectionsAreThoseOfRedis() {
        for (String which : List.of("", " all", " everything", " default", " latencystats keyspace", " modules")) {
            assertThat(sections(toReadis, which)).as(which).isEqualTo(sections(toRedis, which));
        }
    }

    private static List<String> sections(WireClient client, String which) {
        List<String> sections = new ArrayList<>();
        Pattern.compile("# ([A-Z]\\w+)").matcher(client.call("INFO" + which).toString()).results()
                .forEach(found -> sections.add(found.group(1)));
        return sections;
    }
}
