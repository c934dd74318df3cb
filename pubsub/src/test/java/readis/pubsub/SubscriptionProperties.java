package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;

/// What the rest of the server learns about subscriptions, and how messages leave this server.
class SubscriptionProperties {

    private static final List<String> KINDS = List.of("", "P", "S");

    /// The model is a set of strings such as `1 P a*`: client, kind and name.
    @Property(tries = 100)
    @Law("PUB-4")
    void aChannelIsListedAndCountedWhileItHasASubscriber(@ForAll("steps") List<Step> steps) {
        Studio server = new Studio();
        Set<String> model = new HashSet<>();
        for (Step step : steps) {
            server.speak(step.client(), RespVersion.RESP3);
            server.ask(step.client(), step.line());
            String entry = step.client() + " " + step.line().replaceFirst("(UN)?SUBSCRIBE", "");
            if (step.line().contains("UNSUBSCRIBE")) {
                model.remove(entry);
            } else {
                model.add(entry);
            }
        }

        InfoPage page = new InfoPage();
        server.messages().report(page);
        assertThat(page.sections().get("Stats")).contains(entry("pubsub_channels", "" + names(model, ". ").size()),
                entry("pubsub_patterns", "" + names(model, ". P").size()),
                entry("pubsubshard_channels", "" + names(model, ". S").size()));
        assertThat(listed(server, "CHANNELS")).containsExactlyInAnyOrderElementsOf(names(model, ". "));
        assertThat(listed(server, "SHARDCHANNELS")).containsExactlyInAnyOrderElementsOf(names(model, ". S"));
        assertThat(listed(server, "CHANNELS b?")).isEqualTo(names(model, ". ").stream().filter("bb"::equals).toList());
        assertThat(listed(server, "SHARDCHANNELS ?")).isEqualTo(names(model, ". S").stream().filter("a"::equals).toList());
        assertThat(listed(server, "NUMSUB bb a")).containsExactly("bb", count(model, ".  bb"), "a", count(model, ".  a"));
        assertThat(listed(server, "SHARDNUMSUB bb a"))
                .containsExactly("bb", count(model, ". S bb"), "a", count(model, ". S a"));
        assertThat(server.messages().isInUse()).isEqualTo(!model.isEmpty());

        Session first = server.session(1);
        assertThat(server.messages().describe(first)).isEqualTo("sub=%s psub=%s ssub=%s",
                KINDS.stream().map(kind -> names(model, "1 " + kind).size()).toArray());
        assertThat(server.messages().memory(first)).as("memory of client 1's subscriptions").isEqualTo(KINDS.stream()
                .flatMap(kind -> names(model, "1 " + kind).stream()).mapToLong(name -> 64 + name.length()).sum());
        assertThat(SubscribedChannels.of(first).names()).map(Bytes::toString).hasSameElementsAs(names(model, "1 S?"));
        assertThat(SubscribedChannels.of(first).patterns()).map(Bytes::toString).hasSameElementsAs(names(model, "1 P"));
    }

    private static Set<String> names(Set<String> model, String clientAndKind) {
        return model.stream().filter(entry -> entry.matches(clientAndKind + " \\w+"))
                .map(entry -> entry.substring(entry.lastIndexOf(' ') + 1)).collect(Collectors.toSet());
    }

    private static String count(Set<String> model, String pattern) {
        return "" + model.stream().filter(entry -> entry.matches(pattern)).count();
    }

    private static List<String> listed(Studio server, String subcommand) {
        return ((Reply.Array) server.ask(3, "PUBSUB " + subcommand)).items().stream().map(ReplyText::of).toList();
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(1, 2), Arbitraries.of(KINDS), Arbitraries.of("SUBSCRIBE", "UNSUBSCRIBE"),
                Arbitraries.of("a", "bb")).as((client, kind, verb, name) -> new Step(client, kind + verb + " " + name))
                .list().ofMaxSize(20);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aMessageGoesToTheReplicasOrElseToTheCluster(@ForAll boolean isSharded, @ForAll boolean isInCluster) {
        Studio server = new Studio();
        List<String> forwarded = new ArrayList<>();
        server.keyspace().effects().listen(group -> group.forEach(effect -> forwarded.add("replicas: " + effect.request())));
        if (isInCluster) {
            server.messages().publishAlsoTo((sharded, channel, message) ->
                    forwarded.add("cluster: " + (sharded ? "S" : "") + "PUBLISH " + channel + " " + message));
        }
        String line = (isSharded ? "S" : "") + "PUBLISH news hi";
        server.ask(1, line);
        assertThat(forwarded).containsExactly((isInCluster ? "cluster: " : "replicas: ") + line);
    }

    @Example
    void aLostSlotEndsItsShardSubscriptions() {
        Studio server = new Studio();
        server.ask(1, "SSUBSCRIBE lost kept");
        server.ask(1, "SUBSCRIBE lost");
        server.messages().endShardSubscriptions(Bytes.of("lost")::equals);
        assertThat(server.heard(1))
                .containsExactly(new Reply.Push(List.of(Reply.bulk("sunsubscribe"), Reply.bulk("lost"), Reply.integer(1))));
        assertThat(ReplyText.of(server.ask(2, "PUBSUB SHARDNUMSUB lost kept"))).isEqualTo("[lost 0 kept 1]");
        assertThat(ReplyText.of(server.ask(2, "PUBSUB NUMSUB lost kept"))).isEqualTo("[lost 1 kept 0]");
    }

    @Example
    @Law("PUB-3")
    void aResp2SubscriberMayRunNineCommands() {
        Studio server = new Studio();
        server.ask(1, "SSUBSCRIBE a");
        Stream<Command> others = Stream.of("ping", "quit", "reset", "get", "hello")
                .map(name -> Command.named(name).runs((_, _) -> Reply.OK));
        assertThat(Stream.concat(server.messages().commands().stream(), others).filter(command -> server.messages()
                .check(server.session(1), command, Request.of(command.name())).equals(Gate.Verdict.PASS)).map(Command::name))
                .as("if a RESP2 subscriber may run your new command, add it here and to law PUB-3")
                .containsExactly("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ssubscribe", "sunsubscribe",
                        "ping", "quit", "reset");
    }

    @Example
    void badCallsAreRefused() {
        Studio server = new Studio();
        server.session(1).allowBlocking(false);
        assertThat(ReplyText.of(server.ask(1, "PUBSUB CHANNELS a b")))
                .isEqualTo("ERR unknown subcommand or wrong number of arguments for 'CHANNELS'. Try PUBSUB HELP.");
        assertThat(ReplyText.of(server.ask(1, "SSUBSCRIBE a")))
                .isEqualTo("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
        assertThat(server.ask(1, "SUBSCRIBE a")).isInstanceOf(Reply.Several.class);
    }

    /// A pause stops a command that may replicate, and a script cannot subscribe.
    @Example
    void theRowsHaveTheFlagsOfRedis() {
        new Studio().messages().commands().stream().filter(row -> !row.isContainer()).forEach(row ->
                assertThat(row.flags().stream().map(CommandFlag::wireName))
                        .as("the flags of %s: if it is a new command that needs other flags, filter it out in this test",
                                row.name())
                        .containsExactlyInAnyOrder(("pubsub loading stale "
                                + (row.name().endsWith("publish") ? "fast may_replicate" : "noscript")).split(" ")));
    }
}
