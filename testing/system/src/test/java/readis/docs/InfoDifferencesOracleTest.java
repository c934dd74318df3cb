package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.server.WireClient;

/// The differences of `docs/differences.md` that concern INFO, shown on both servers.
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
        String page = Repository.read(Repository.here().docs().resolve("differences.md"));
        String section = page.replaceFirst("(?s).*\n### " + heading + "\n", "").replaceFirst("(?s)\n#.*", "");
        List<String> listed = CODE.matcher(section).results().map(found -> found.group(1)).toList();
        assertThat(fields).filteredOn(field -> !others.contains(field) && !listed.contains(field))
                .as("add these, in backticks, to the table '%s' in docs/differences.md", heading).isEmpty();
        assertThat(listed).filteredOn(field -> others.contains(field) || !fields.contains(field))
                .as("remove these from the table '%s' in docs/differences.md", heading).isEmpty();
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
