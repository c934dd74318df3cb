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
        throw new UnsupportedOperationException("10a task 1: One selector must allow the whole request");
    }
}
