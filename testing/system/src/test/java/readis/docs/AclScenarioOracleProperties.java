package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import readis.protocol.Reply;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// The user ann sends commands to redis-server and Readis while an administrator changes her rules. Requests, transactions
/// and scripts get the same replies, and ACL LOG and INFO agree.
class AclScenarioOracleProperties {

    private static final String ADMIN = "ADMIN ";

    private static final List<String> RULES = List.of("+get", "-get", "+set", "-set", "+@read", "-@read", "+@write",
            "-@write", "+@all", "-@all", "+@scripting", "-@scripting", "+@transaction", "-@transaction", "+eval|x",
            "+config|get", "-config|get", "+select|0", "-select", "+sort", "-sort", "~a*", "%R~b*", "%W~b*", "%R~*", "~*",
            "allkeys", "resetkeys", "&n*", "&*", "resetchannels", "(+@all ~b*)", "(+get ~c)", "(%R~* &* +@all)",
            "clearselectors", "off", "on", "nopass", ">secret", "resetpass");

    private static final List<String> COMMANDS = List.of("GET a", "GET b1", "SET a 1", "SET b1 2", "SET b1 3 GET",
            "DEL b1", "COPY a b1", "EXISTS c", "MGET a b1 c", "RPUSH ac 1 2 3", "SORT ac", "SORT ac BY w*",
            "SORT ac GET a* GET #", "SORT_RO ac BY w*", "SORT ac STORE b2", "SCAN 0 MATCH none", "KEYS nothing",
            "DBSIZE", "SELECT 0", "CONFIG GET hz", "CONFIG NOTHING", "NOTHING", "GET", "PUBLISH n1 x", "PUBLISH m x",
            "SPUBLISH n1 x", "ACL WHOAMI", "CLIENT GETNAME", "AUTH ann wrong", "AUTH ann secret", "AUTH nobody x",
            "AUTH x", "HELLO 2 AUTH ann secret", "HELLO 2 AUTH ann x SETNAME y", "OBJECT ENCODING c", "BLPOP c 0.001",
            "WATCH a b1", "UNWATCH", "EVAL \"return redis.call('GET', 'c')\" 0",
            "EVAL \"return redis.call('GET', KEYS[1])\" 1 b1",
            "EVAL \"redis.call('SET', 'a1', 'x') return redis.call('SET', 'b1', 'y')\" 1 a1",
            "EVAL \"local x = redis.pcall('SET', 'b1', 'x') return type(x) == 'table' and (x.err or x.ok) or 'other'\" 0",
            "EVAL \"return redis.acl_check_cmd('SET', 'b1', 'x')\" 0",
            "EVAL_RO \"return redis.call('CONFIG', 'GET', 'hz')\" 0",
            "EVAL \"return redis.call('SORT', 'ac', 'BY', 'w*')\" 1 ac");

    /// In a transaction, Redis 7.2 omits the reply to a failed authentication, and the client hangs.
    private static final Pattern AUTHENTICATION = Pattern.compile("^(AUTH|HELLO) ");

    private static Oracle oracle;
    private static TestServer readis;

    private WireClient adminAtRedis;
    private WireClient adminAtReadis;
    private WireClient annAtRedis;
    private WireClient annAtReadis;

    @BeforeContainer
    static void start() {
        oracle = Oracle.start();
        readis = TestServer.startOnSystemClock("--enable-debug-command", "yes");
    }

    @AfterContainer
    static void stop() {
        readis.close();
        oracle.close();
    }

    @BeforeTry
    void connect() {
        adminAtRedis = oracle.connect();
        adminAtReadis = readis.connect();
        annAtRedis = oracle.connect();
        annAtReadis = readis.connect();
    }

    @AfterTry
    void hangUp() {
        Stream.of(adminAtRedis, adminAtReadis, annAtRedis, annAtReadis).forEach(WireClient::close);
    }

    @Property
    void theSameIsRefused(@ForAll("scenarios") List<String> lines) {
        compare(lines);
    }

    @Property(tries = 20_000)
    @Tag("long")
    void theSameIsRefusedForLong(@ForAll("scenarios") List<String> lines) {
        compare(lines);
    }

    private void compare(List<String> lines) {
        for (String line : List.of("FLUSHALL", "RPUSH ac 1", "SET c 1", "ACL SETUSER ann reset on nopass +auth +@all ~*",
                "ACL LOG RESET")) {
            adminAtRedis.call(line);
            adminAtReadis.call(line);
        }
        annAtRedis.call("AUTH ann x");
        annAtReadis.call("AUTH ann x");
        List<Long> before = List.of(denied(adminAtRedis), denied(adminAtReadis));
        boolean refused = false;
        boolean queues = false;
        for (int i = 0; i < lines.size(); i++) {
            if (!queues || !AUTHENTICATION.matcher(lines.get(i)).find()) {
                Reply reply = answer(lines, i);
                refused |= reply.toString().contains("NOPERM");
                queues = lines.get(i).equals("MULTI") ? queues || reply.equals(Reply.OK)
                        : queues && !List.of("EXEC", "DISCARD").contains(lines.get(i));
            }
        }
        List<String> scenario = List.copyOf(lines);
        sameForAdmin(scenario, "ACL LOG 100", AclScenarioOracleProperties::logged);
        assertThat(denied(adminAtReadis) - before.getLast()).as("INFO after\n%s", String.join("\n", lines))
                .isEqualTo(denied(adminAtRedis) - before.getFirst());
        sameForAdmin(scenario, "ACL LIST", Reply::toString);
        Statistics.label("refused").collect(refused);
        Statistics.label("refused").coverage(seen -> seen.check(true).percentage(share -> share > 30));
    }

    private Reply answer(List<String> lines, int index) {
        boolean byAdmin = lines.get(index).startsWith(ADMIN);
        String line = byAdmin ? lines.get(index).substring(ADMIN.length()) : lines.get(index);
        Reply theirs = (byAdmin ? adminAtRedis : annAtRedis).call(line);
        Reply ours = (byAdmin ? adminAtReadis : annAtReadis).call(line);
        assertThat(text(ours)).as(String.join("\n", lines.subList(0, index + 1))).isEqualTo(text(theirs));
        return ours;
    }

    private void sameForAdmin(List<String> lines, String line, Function<Reply, String> part) {
        assertThat(part.apply(adminAtReadis.call(line))).as("%s after\n%s", line, String.join("\n", lines))
                .isEqualTo(part.apply(adminAtRedis.call(line)));
    }

    /// The reply without version numbers and client IDs.
    private static String text(Reply reply) {
        return reply.toString().replaceFirst("(?<=value=version\\], ).*(?=, Bulk\\[value=mode)", "");
    }

    /// The entries without times, numbers and addresses.
    private static String logged(Reply log) {
        List<String> entries = new ArrayList<>();
        for (Reply entry : ((Reply.Array) log).items()) {
            List<Reply> fields = ((Reply.Array) entry).items();
            entries.add(fields.subList(0, 10).toString());
        }
        return String.join("\n", entries);
    }

    /// The denial counters of INFO, packed into one number in base 1000.
    private static long denied(WireClient admin) {
        return ((Reply.Bulk) admin.call("INFO stats")).value().toString().lines()
                .filter(line -> line.startsWith("acl_access_denied"))
                .mapToLong(line -> Long.parseLong(line.replaceFirst(".*:", "")))
                .reduce(0, (sum, count) -> sum * 1000 + count);
    }

    @Provide
    static Arbitrary<List<String>> scenarios() {
        Arbitrary<String> changes = Arbitraries.of(RULES).list().ofMinSize(1).ofMaxSize(3)
                .map(rules -> ADMIN + "ACL SETUSER ann " + rules.stream()
                        .map(rule -> rule.contains(" ") ? "\"" + rule + "\"" : rule).collect(Collectors.joining(" ")));
        return Arbitraries.frequencyOf(Tuple.of(3, changes), Tuple.of(8, Arbitraries.of(COMMANDS)),
                Tuple.of(2, Arbitraries.of("MULTI", "EXEC", "EXEC", "DISCARD"))).list().ofMinSize(3).ofMaxSize(20);
    }
}
