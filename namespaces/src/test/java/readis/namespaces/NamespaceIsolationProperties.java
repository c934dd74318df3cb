package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Law NSP-1: two users, each with a namespace of its own, talk to one server, and each gets the replies that it gets alone
/// on a server with one database. `NamespacesOnServerProperties` does the same with all commands of the whole server.
class NamespaceIsolationProperties {

    /// What one of the users does.
    private record UserStep(int user, Step step) {
        @Override
        public String toString() {
            return "user " + user + "> " + step;
        }
    }

    @Property(tries = 50)
    @Law("NSP-1")
    void usersDoNotNoticeEachOther(@ForAll("scenarios") List<UserStep> scenario) {
        NamespaceHarness together = new NamespaceHarness(new Namespaces());
        together.ask("NSCREATE one");
        together.ask("NSCREATE two");
        List<Session> users = Stream.of("one", "two").map(together::userOf).toList();
        List<NamespaceHarness> alone = Stream.of(new Namespaces(), new Namespaces()).map(NamespaceHarness::new).toList();
        alone.forEach(server -> server.keyspace().keepOnlyFirst());
        for (UserStep userStep : scenario) {
            if (userStep.step() instanceof Step.Ask(Request request)) {
                Reply reply = together.ask(users.get(userStep.user()), request);
                if (!reply.equals(NamespaceHarness.DENIED)) {
                    assertThat(reply).as("%s must be denied, or reply as a private server with one database would", userStep)
                            .isEqualTo(alone.get(userStep.user()).take(userStep.step()).orElseThrow());
                }
            } else {
                Stream.concat(Stream.of(together), alone.stream()).forEach(server -> server.take(userStep.step()));
            }
        }
    }

    @Provide
    static Arbitrary<List<UserStep>> scenarios() {
        return Combinators.combine(Arbitraries.of(0, 1), StepArbitraries.steps()).as(UserStep::new).withoutEdgeCases()
                .list().ofMinSize(2).ofMaxSize(30);
    }
}
