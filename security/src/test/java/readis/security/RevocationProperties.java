package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// Law SEC-8: exactly the clients that lose their user or a subscription's permission are disconnected.
class RevocationProperties {

    /// The subscriptions that each set of rules allows. One with a `*` is a pattern subscription.
    private static final Map<String, Set<String>> ALLOWED = new TreeMap<>(Map.of(
            "resetchannels", Set.of(),
            "&n", Set.of("n"),
            "&m*", Set.of("m1", "m*"),
            "&m?", Set.of("m1"),
            "&n &m*", Set.of("n", "m1", "m*"),
            "&n (&m1)", Set.of("n", "m1"),
            "allchannels", Set.of("n", "m1", "m*", "x"),
            "(allchannels)", Set.of("n", "m1", "m*", "x")));

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEC-8")
    void aSubscriberStaysOnlyWhileItsChannelIsAllowed(@ForAll("rules") String before, @ForAll("rules") String after) {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        harness.channels.put(admin, Set.of(Bytes.of("x")));
        harness.ask(admin, "ACL SETUSER alice " + before);
        List<Session> staying = new ArrayList<>(List.of(admin, harness.connectAs("alice")));
        for (String name : ALLOWED.get(before)) {
            Session subscriber = harness.connectAs("alice");
            (name.contains("*") ? harness.patterns : harness.channels).put(subscriber, Set.of(Bytes.of(name)));
            if (ALLOWED.get(after).contains(name)) {
                staying.add(subscriber);
            }
        }
        harness.ask(admin, "ACL SETUSER alice reset " + after);
        assertThat(harness.sessions).isEqualTo(staying);
    }

    /// A client is closed only after its pending reply, so it must also lose its permissions at once.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEC-8")
    void aRemovedUserLosesItsClients(@ForAll boolean byFile) {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        harness.ask(admin, "ACL SETUSER alice +@all ~*");
        harness.set("requirepass", "secret");
        harness.set("aclfile", "users.acl");
        harness.files.put("users.acl", Bytes.of("user default on >secret +@all"));
        Session client = harness.connectAs("alice");
        assertThat(harness.ask(client, "GET a")).isEqualTo(Reply.OK);
        harness.ask(admin, byFile ? "ACL LOAD" : "ACL DELUSER alice");
        assertThat(harness.sessions).containsExactly(admin);
        assertThat(harness.ask(client, "GET a")).isEqualTo(Errors.NO_AUTH);
        assertThat(client.permissions().name()).isEqualTo(Bytes.of("default"));
        assertThat(harness.ask(admin, "ACL USERS")).isEqualTo(Reply.array(Reply.bulk("default")));
    }

    @Provide
    static Arbitrary<String> rules() {
        return Arbitraries.of(ALLOWED.keySet());
    }
}
