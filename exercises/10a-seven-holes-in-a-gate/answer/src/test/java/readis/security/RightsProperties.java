package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.protocol.Bytes;
import readis.protocol.Glob;

/// Your properties of ACL permissions, for any rules and any command.
///
/// Fill in the first property, then add more properties and generators as you need them.
class RightsProperties {

    private static final int TRIES = 400;

    private static final List<String> LINES = List.of("get a", "get b", "set a 1", "set b 1", "set a 1 GET", "copy a b",
            "select 0", "select 1", "publish n1 x", "subscribe n1", "psubscribe n?", "config get x", "config set x y");

    private AclHarness server;

    /// Each try has a server of its own, without users.
    @BeforeTry
    void start() {
        server = new AclHarness();
    }

    /// A non-empty sequence of ACL rules, in any order.
    @Provide
    static Arbitrary<String> rules() {
        return Arbitraries.of("+get", "-get", "+set", "+copy", "+@all", "-@all", "+select|0", "-select", "+config|get",
                "+config", "+@pubsub", "~a", "~b", "%R~a", "%W~b", "%R~?", "&n1", "&n?").list().ofMinSize(1).ofMaxSize(5)
                .map(rules -> String.join(" ", rules));
    }

    /// A request.
    @Provide
    static Arbitrary<String> lines() {
        return Arbitraries.of(LINES);
    }

    /// A user with two selectors may run a command if and only if one of them allows it alone.
    @Property(tries = TRIES)
    void oneSelectorAllowsAll(@ForAll("rules") String own, @ForAll("rules") String more, @ForAll("lines") String line) {
        server.give("ann", own);
        server.give("bob", more);
        server.give("both", own + " (" + more + ")");
        assertThat(server.may("both", line)).as("%s (%s): %s", own, more, line)
                .isEqualTo(server.may("ann", line) || server.may("bob", line));
    }

    @Property(tries = TRIES)
    void allWaysAreGuardedAlike(@ForAll("rules") String rules, @ForAll("lines") String line) {
        server.give("ann", rules);
        for (AclHarness.Way way : AclHarness.Way.values()) {
            assertThat(server.may("ann", line, way)).as("%s: %s, %s", rules, line, way)
                    .isEqualTo(server.may("ann", line));
        }
    }

    @Property(tries = TRIES)
    void toCopyIsToReadAndToWrite(@ForAll("keys") List<String> keys) {
        server.give("ann", "+@all " + String.join(" ", keys));
        assertThat(server.may("ann", "copy a b")).as("%s", keys)
                .isEqualTo(server.may("ann", "get a") && server.may("ann", "set b 1"));
    }

    @Provide
    static Arbitrary<List<String>> keys() {
        return Arbitraries.of("~a", "~b", "%R~a", "%R~b", "%W~a", "%W~b").list().ofMaxSize(3);
    }

    @Property(tries = TRIES)
    void whatIsTakenAwayIsGone(@ForAll("rules") String rules, @ForAll("losses") String loss) {
        server.give("ann", rules + " " + loss);
        assertThat(server.may("ann", "config set x y")).as("%s %s", rules, loss).isFalse();
    }

    @Provide
    static Arbitrary<String> losses() {
        return Arbitraries.of("-config", "-config|set", "-@admin", "-@dangerous", "-@all");
    }

    @Property(tries = TRIES)
    void whatAPatternBringsMayBeSubscribedTo(@ForAll("patterns") String allowed, @ForAll("patterns") String pattern,
            @ForAll("channels") String channel) {
        server.give("ann", "+@all &" + allowed);
        if (server.may("ann", "psubscribe " + pattern) && Glob.of(Bytes.of(pattern)).matches(Bytes.of(channel))) {
            assertThat(server.may("ann", "subscribe " + channel)).as("&%s: %s brings %s", allowed, pattern, channel)
                    .isTrue();
        }
    }

    @Provide
    static Arbitrary<String> patterns() {
        return Arbitraries.of("n1", "n?", "n*", "*");
    }

    @Provide
    static Arbitrary<String> channels() {
        return Arbitraries.of("n1", "n2", "n22", "m");
    }

    @Property(tries = TRIES)
    void aMistakeChangesNothing(@ForAll("rules") String rules, @ForAll("rules") String more) {
        server.give("ann", rules);
        List<Boolean> before = rights("ann");
        assertThat(server.give("ann", more + " +flushal")).isFalse();
        assertThat(rights("ann")).as("%s, then %s +flushal", rules, more).isEqualTo(before);
    }

    @Property(tries = TRIES)
    void whatIsWrittenDownMeansTheSame(@ForAll("rules") String rules) {
        server.give("ann", rules);
        server.give("bob", server.rules("ann"));
        assertThat(rights("bob")).as("%s is written as %s", rules, server.rules("ann")).isEqualTo(rights("ann"));
    }

    /// Whether the user may run each of the commands.
    private List<Boolean> rights(String user) {
        return LINES.stream().map(line -> server.may(user, line)).toList();
    }
}
