package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;

/// Law SEC-9: ACL LOG and INFO account for every denial.
class AccessLogProperties {

    /// The reason and object for which each request is denied.
    private static final Map<String, String> DENIALS = new TreeMap<>(Map.of("set a 1", "command set", "get b", "key b",
            "get c", "key c", "publish n x", "channel n", "auth alice wrong", "auth auth"));

    record Attempt(int millisBefore, String origin, String line) {
    }

    private record Logged(String denial, int id, int count, long created, long updated) {

        String shownAt(long now) {
            return "%s %s alice %s id=2 %s %s %s".formatted(count, denial, (now - updated) / 1000.0, id, created, updated);
        }
    }

    private static final class Model {
        final List<Logged> entries = new ArrayList<>();
        int nextId;

        void add(String denial, long now, int limit) {
            Logged earlier = entries.stream().limit(10)
                    .filter(entry -> entry.denial().equals(denial) && now - entry.updated() <= 60_000).findFirst()
                    .orElseGet(() -> new Logged(denial, nextId++, 0, now, now));
            entries.remove(earlier);
            entries.addFirst(new Logged(denial, earlier.id(), earlier.count() + 1, earlier.created(), now));
            entries.subList(Math.min(limit, entries.size()), entries.size()).clear();
        }
    }

    @Property(tries = 200)
    @Law("SEC-9")
    void everyDenialIsLoggedAndCounted(@ForAll("attempts") List<Attempt> attempts, @ForAll @IntRange(max = 20) int limit) {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        harness.set("acllog-max-len", String.valueOf(limit));
        harness.ask(admin, "ACL SETUSER alice +get +publish ~a");
        Session client = harness.connectAs("alice");
        Model model = new Model();
        for (Attempt attempt : attempts) {
            harness.pass(attempt.millisBefore());
            String context = make(attempt, harness, client);
            model.add(DENIALS.get(attempt.line()).replace(" ", " " + context + " "), harness.now(), limit);
        }
        assertThat(((Reply.Array) harness.ask(admin, "ACL LOG 100")).items()).map(AccessLogProperties::values)
                .isEqualTo(model.entries.stream().map(entry -> entry.shownAt(harness.now())).toList());
        assertThat(harness.ask(admin, "ACL LOG RESET")).isEqualTo(Reply.OK);
        assertThat(harness.ask(admin, "ACL LOG")).isEqualTo(Reply.EMPTY_ARRAY);
        assertCounted(attempts, harness);
        Statistics.label("merged").collect(model.nextId < attempts.size())
                .coverage(seen -> seen.check(true).percentage(share -> share > 15));
    }

    @Example
    void idsContinueAfterAResetAndALoweredLengthAppliesWithTheNextEntry() {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        List.of("AUTH a x", "ACL LOG RESET", "AUTH b x", "AUTH c x").forEach(line -> harness.ask(admin, line));
        harness.set("acllog-max-len", "1");
        harness.ask(admin, "AUTH d x");
        assertThat(((Reply.Array) harness.ask(admin, "ACL LOG")).items()).map(ReplyText::of).singleElement().asString()
                .contains("username=d ", "entry-id=3 ");
    }

    /// Returns the context that ACL LOG should name.
    private static String make(Attempt attempt, SecurityHarness harness, Session client) {
        Request request = Request.of(attempt.line().split(" "));
        harness.inTransaction = attempt.origin().equals("multi");
        if (request.name().equalsIgnoreCase("auth")) {
            harness.ask(client, attempt.line());
            return harness.inTransaction ? "multi" : "toplevel";
        }
        harness.gates().get(attempt.origin().replace("multi", "toplevel")).check(client, harness.command(request), request);
        return attempt.origin().replace("exec", "multi");
    }

    private static void assertCounted(List<Attempt> attempts, SecurityHarness harness) {
        InfoPage info = new InfoPage();
        harness.security.report(info);
        Map.of("cmd", "set", "key", "get", "channel", "publish", "auth", "auth").forEach((reason, command) ->
                assertThat(info.sections().get("Stats")).containsEntry("acl_access_denied_" + reason,
                        String.valueOf(attempts.stream().filter(attempt -> attempt.line().startsWith(command)).count())));
    }

    private static String values(Reply entry) {
        return ((Reply.Map) entry).entries().stream().map(field -> ReplyText.of(field.value()))
                .collect(Collectors.joining(" "));
    }

    @Provide
    static Arbitrary<List<Attempt>> attempts() {
        return Combinators.combine(Arbitraries.frequency(Tuple.of(8, 0), Tuple.of(1, 1), Tuple.of(1, 60_000)),
                Arbitraries.of("toplevel", "multi", "exec", "lua", "module"), Arbitraries.of(DENIALS.keySet()))
                .as(Attempt::new).list().ofMaxSize(40);
    }
}
