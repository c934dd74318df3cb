package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.namespaces.NamespaceHarness.User;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Database;

/// Compares the commands with [NamespaceModel], and a namespace with simpler servers: one without limits, one without
/// transactions, and one that never restarts.
class NamespaceModelProperties {

    record Step(User user, String line, boolean inLowerCase) {
    }

    @Property(tries = 200)
    @StatisticsReport(onFailureOnly = true)
    void everyCommandRepliesAsTheModelPredicts(@ForAll("steps") List<Step> steps) {
        NamespaceHarness server = new NamespaceHarness(new Namespaces());
        NamespaceModel model = new NamespaceModel();
        Session client = new Session(2, true);
        for (Step step : steps) {
            client.grant(step.user());
            String line = step.inLowerCase() ? step.line().toLowerCase(Locale.ROOT) : step.line();
            Reply expected = model.execute(step.user(), step.line());
            assertThat(modelled(server.ask(client, Request.of(line.split(" "))))).as("%s", step).isEqualTo(expected);
            Statistics.label("reply").collect(ReplyText.of(expected));
        }
        Statistics.label("reply").coverage(seen -> List.of("NOPERM", "NOPERM No.*", ".*has keys.*", ".*exists already.*")
                .forEach(error -> seen.checkPattern(error).count(count -> count > 0)));
    }

    /// Drops what the model omits, and sorts the keys of NSKEYS.
    private static Reply modelled(Reply reply) {
        return switch (reply) {
            case Reply.Error(Bytes text) -> Reply.error(text.toString().split(": use | followed by ", 2)[0]);
            case Reply.Map(List<Reply.Entry> fields) -> new Reply.Map(fields.stream()
                    .filter(field -> !ReplyText.of(field.key()).matches("expires|memory")).toList());
            case Reply.Array(List<Reply> page) when page.size() == 2 && page.getLast() instanceof Reply.Array keys ->
                    Reply.array(page.getFirst(),
                            new Reply.Array(keys.items().stream().sorted(Comparator.comparing(ReplyText::of)).toList()));
            default -> reply;
        };
    }

    @Provide
    static Arbitrary<List<Step>> steps() {
        Arbitrary<User> users = Combinators.combine(Arbitraries.of("none", "none", "select", "scan", "flushdb"),
                Arbitraries.of("a|b", "a")).as(User::new);
        Arbitrary<String> limits = Arbitraries.of("MAXKEYS 5", "TTL 60 MAXMEMORY 1m", "MAXKEYS 0 TTL 9", "MAXKEYS 7 TTL -1",
                "TTL 1 MAXKEYS", "SIZE 1");
        Arbitrary<String> templates = Arbitraries.oneOf(Arbitraries.of("SET @ 1", "NSUSE @"),
                Arbitraries.of("NSCREATE @", "NSCREATE @ DB 0", "NSCREATE @ DB 2 TTL 5", "NSCREATE @ DB 16", "NSCREATE 1@"),
                Combinators.combine(Arbitraries.of("NSCREATE @ ", "NSLIMIT @ "), limits).as(String::concat),
                Arbitraries.of("NAMESPACES", "NSINFO @", "NSKEYS @", "NSKEYS @ 0 MATCH b"),
                Arbitraries.of("NSINFO @", "NSDEL @", "NSDEL @ FLUSH", "NSDEL @ KEEP", "NSDEL @ NOW"),
                Arbitraries.of("SET @ 1", "NSUSE @", "NSDEL @ FLUSH"));
        return Combinators.combine(users, templates, Arbitraries.of("a", "b"), Arbitraries.of(true, false))
                .as((user, template, name, inLowerCase) -> new Step(user, template.replace("@", name), inLowerCase))
                .list().ofMinSize(20).ofMaxSize(80);
    }

    @Property(tries = 100)
    @Law("NSP-2")
    void maxkeysRefusesOnlyGrowth(@ForAll("keyCommands") List<String> lines) {
        NamespaceHarness limited = new NamespaceHarness(new Namespaces());
        NamespaceHarness model = new NamespaceHarness(new Namespaces());
        List.of(limited, model).forEach(server -> server.ask("MSET a 1 b 2 c 3"));
        limited.ask("NSCREATE main DB 0 MAXKEYS 1");
        for (String line : lines) {
            int before = model.selected().size();
            Reply expected = model.ask(line);
            if (model.selected().size() > Math.max(1, before)) {
                assertThat(limited.ask(line).toString()).as(line).contains("NSFULL");
                model.ask("DEL " + line.split(" ", -1)[1]);
            } else {
                assertThat(limited.ask(line)).as(line).isEqualTo(expected);
            }
        }
    }

    @Provide
    static Arbitrary<List<String>> keyCommands() {
        return lines("SET @ 1", "SET @ 2 XX", "SET @ 2 NX", "GET @", "DEL @", "INCR @", "RENAME @ d", "LPUSHX @ x",
                "RPUSH @ x", "LSET @ 0 y", "ZADD @ XX 1 m", "ZADD @ 1 m", "XADD @ NOMKSTREAM 1-1 f v", "DBSIZE",
                "SET @ 2 EX 9 XX", "SET @ 2 IFEQ 1", "SET @ 2 IFNE xx", "ZADD @ CH XX 1 m", "ZADD @ CH 1 xx");
    }

    @Property(tries = 200)
    @Law("NSP-3")
    void aTransactionLeavesTheTtlsThatItsCommandsWouldAlone(@ForAll("ttlCommands") List<String> lines) {
        NamespaceHarness together = new NamespaceHarness(new Namespaces());
        NamespaceHarness model = new NamespaceHarness(new Namespaces());
        List.of(together, model).forEach(server -> server.ask("NSCREATE main DB 0 TTL 60"));

        assertThat(together.transaction(lines)).isEqualTo(lines.stream().map(model::ask).toList());

        assertThat(deadlines(together)).isEqualTo(deadlines(model));
        NamespaceHarness replica = new NamespaceHarness(new Namespaces());
        replica.replay(together.heardEffects());
        assertThat(deadlines(replica)).as("on a replica").isEqualTo(deadlines(model));
    }

    private static Map<String, Optional<Long>> deadlines(NamespaceHarness server) {
        Map<String, Optional<Long>> deadlines = new TreeMap<>();
        for (Database database : server.keyspace().databases()) {
            database.forEach((key, _) -> deadlines.put(database.index() + " " + key, database.deadline(key)));
        }
        return deadlines;
    }

    @Provide
    static Arbitrary<List<String>> ttlCommands() {
        return lines("SET @ 1", "SET @ 1 EX 5", "INCR @", "PERSIST @", "GETEX @ PERSIST", "DEL @", "RENAME @ a",
                "MOVE @ 1", "COPY @ b DB 1", "SWAPDB 0 1", "NSLIMIT main TTL 0", "NSLIMIT main TTL 9", "NSDEL main KEEP");
    }

    @Property(tries = 100)
    @Law("NSP-6")
    void savedUsersBringTheirNamespacesBack(@ForAll("administration") List<String> lines) {
        NamespaceHarness model = new NamespaceHarness(new Namespaces());
        NamespaceHarness restarted = new NamespaceHarness(new Namespaces());
        lines.forEach(model::ask);

        List<String> names = List.of("a", "b");
        names.forEach(name -> restarted.userOf(restarted.rule().parse(model.rule().saved(name)).orElseThrow()));

        NamespaceHarness replica = new NamespaceHarness(new Namespaces());
        for (String name : names) {
            Reply expected = model.ask("NSINFO " + name);
            assertThat(restarted.ask("NSINFO " + name)).isEqualTo(expected);
            replica.replay(restarted.heardEffects());
            assertThat(replica.ask("NSINFO " + name)).isEqualTo(expected);
        }
    }

    @Provide
    static Arbitrary<List<String>> administration() {
        return lines("NSCREATE @", "NSCREATE @ DB 0 TTL 5", "NSLIMIT @ MAXKEYS 3", "NSLIMIT @ MAXMEMORY 1kb", "NSDEL @");
    }

    private static Arbitrary<List<String>> lines(String... templates) {
        return Combinators.combine(Arbitraries.of(templates), Arbitraries.of("a", "b"))
                .as((template, name) -> template.replace("@", name)).list().ofMinSize(2).ofMaxSize(12);
    }
}
