package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.security.PermissionModel.Ask;

/// Laws SEC-1, SEC-3, SEC-4 and SEC-6: what a list of rules allows, compared with [PermissionModel].
class PermissionProperties {

    private final SecurityHarness harness = new SecurityHarness();
    private final Session admin = harness.connect();

    @Property
    @Law("SEC-1")
    void oneSelectorAllowsAllOfACommand(@ForAll("rules") List<String> rules) {
        assertSameAsModel(rules);
        PermissionModel model = new PermissionModel(rules);
        Statistics.label("allows a request with keys")
                .collect(PermissionModel.ASKS.stream().anyMatch(ask -> !ask.keys().isEmpty() && model.allows(ask)))
                .coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    /// Order matters: `+@read -get` and `-get +@read` differ. The start makes either commands or patterns decisive.
    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 10_000)
    @Law("SEC-1")
    void everyPairOfRules(@ForAll("starts") List<String> start, @ForAll("rule") String first,
            @ForAll("rule") String second) {
        assertSameAsModel(Stream.concat(start.stream(), Stream.of(first, second)).toList());
    }

    private void assertSameAsModel(List<String> rules) {
        PermissionModel model = new PermissionModel(rules);
        assertThat(allowedBy(rules)).as("allowed after ACL SETUSER alice %s", String.join(" ", rules))
                .isEqualTo(PermissionModel.ASKS.stream().filter(model::allows).toList());
    }

    private List<Ask> allowedBy(List<String> rules) {
        User alice = harness.alice(rules);
        return PermissionModel.ASKS.stream().filter(ask -> alice.mayRun(harness.command(ask.request()), ask.request()))
                .toList();
    }

    @Property(tries = 200)
    @Law("SEC-3")
    void dryRunAndEveryGateAgree(@ForAll("rules") List<String> rules) {
        Session client = new Session(2, true);
        client.grant(harness.alice(rules));
        for (Ask ask : PermissionModel.ASKS) {
            boolean allowed = new PermissionModel(rules).allows(ask);
            assertThat(harness.ask(admin, "ACL DRYRUN alice " + ask).equals(Reply.OK)).as("%s", ask).isEqualTo(allowed);
            Optional<Reply> refusal =
                    harness.security.permissions().dryRun(client, harness.command(ask.request()), ask.request());
            assertThat(refusal.isEmpty()).as("%s without a log entry", ask).isEqualTo(allowed);
            harness.gates().forEach((origin, gate) -> {
                Gate.Verdict verdict = gate.check(client, harness.command(ask.request()), ask.request());
                assertThat(verdict instanceof Gate.Verdict.Pass).as("%s from %s", ask, origin).isEqualTo(allowed);
            });
        }
    }

    @Property(tries = 200)
    @Law("SEC-4")
    void aGrantRevokesNothing(@ForAll("starts") List<String> start, @ForAll("rules") List<String> more) {
        List<String> rules = Stream.concat(start.stream(), more.stream()).toList();
        List<Ask> before = allowedBy(rules);
        for (String rule : PermissionModel.RULES) {
            if (!rule.matches("(-|reset|clear).*")) {
                List<Ask> after = allowedBy(Stream.concat(rules.stream(), Stream.of(rule)).toList());
                assertThat(before).as("allowed before %s", rule).allMatch(after::contains);
            }
        }
    }

    @Property(tries = 300)
    @Law("SEC-6")
    void anUnnamedKeyIsCheckedAsIfItWereNamed(@ForAll("rules") List<String> rules) {
        User alice = harness.alice(rules);
        PermissionModel model = new PermissionModel(rules);
        for (Ask ask : PermissionModel.ASKS) {
            for (String key : List.of("a", "b", "other")) {
                assertThat(alice.readableKeys(ask.request()).contains(Bytes.of(key))).as("%s reads %s", ask, key)
                        .isEqualTo(model.allows(ask, key, "r"));
                assertThat(alice.writableKeys(ask.request()).contains(Bytes.of(key))).as("%s writes %s", ask, key)
                        .isEqualTo(model.allows(ask, key, "w"));
            }
            assertThat(alice.mayReadEveryKey(ask.request())).isEqualTo(model.allows(ask, "other", "r"));
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aKeyPatternMeansTheSameAsInKeys(@ForAll("globs") String glob) {
        AllowedKeys readable = harness.alice(List.of("+select", "~" + glob)).readableKeys(Request.of("select", "0"));
        for (String key : List.of("", "a", "b", "aa", "ab", "a*", "aab")) {
            assertThat(readable.contains(Bytes.of(key))).as(key).isEqualTo(Glob.of(Bytes.of(glob)).matches(key));
        }
    }

    @Provide
    static Arbitrary<String> globs() {
        return Arbitraries.of("a", "*", "?", "[ab]", "\\").list().ofMaxSize(3).map(parts -> String.join("", parts));
    }

    @Provide
    static Arbitrary<List<String>> rules() {
        return rule().list().ofMaxSize(9);
    }

    @Provide
    static Arbitrary<String> rule() {
        return Arbitraries.of(PermissionModel.RULES);
    }

    @Provide
    static Arbitrary<List<String>> starts() {
        return Arbitraries.of(List.of(List.of("+@all"), List.of("~?", "&n", "&m*"), List.of("+@all", "~?", "&n", "&m*")));
    }
}
