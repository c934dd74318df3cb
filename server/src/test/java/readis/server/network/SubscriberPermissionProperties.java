package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.server.SteppedServer;

/// What happens to a subscriber's connection when its user changes.
class SubscriberPermissionProperties {

    enum Subscription { SUBSCRIBE, PSUBSCRIBE, SSUBSCRIBE }

    /// A pattern subscription needs all channels or the same pattern. The empty rule stands for deleting the user.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SEC-8")
    void aSubscriberGetsMessagesUntilItLosesItsUserOrASubscription(@ForAll Set<Subscription> subscriptions,
            @ForAll("channelRules") String rule) {
        SteppedServer server = SteppedServer.started();
        SocketClient admin = server.dial();
        SocketClient client = server.dial();
        admin.ask("ACL SETUSER ann on nopass +@all &*");
        client.ask("AUTH ann any");
        subscriptions.forEach(kind -> client.ask(kind + (kind == Subscription.PSUBSCRIBE ? " a*" : " a")));

        admin.ask(rule.isEmpty() ? "ACL DELUSER ann" : "ACL SETUSER ann resetchannels " + rule, "PUBLISH a news",
                "SPUBLISH a news");

        boolean stays = switch (rule) {
            case "&*", "&a*" -> true;
            case "&a", "&*a*" -> !subscriptions.contains(Subscription.PSUBSCRIBE);
            case "&b" -> subscriptions.isEmpty();
            default -> false;
        };
        assertThat(client.takeReplies()).hasSize(stays ? subscriptions.size() : 0);
        assertThat(client.isDisconnected()).as("the subscriber is disconnected").isEqualTo(!stays);
        assertThat(admin.isDisconnected()).as("another user's client is disconnected").isFalse();
    }

    @Provide
    Arbitrary<String> channelRules() {
        return Arbitraries.of("&*", "&a*", "&a", "&*a*", "&b", "");
    }
}
