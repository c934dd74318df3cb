package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.RespVersion;

/// Every combination of the options of CLIENT TRACKING in every state: the reply, the new state, and which changes are
/// then reported to which client.
class TrackingOptionsProperties extends TrackingClients {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void everyCombinationInEveryState(@ForAll("histories") List<String> history) {
        server.speak(TARGET, RespVersion.RESP3);
        for (String subcommand : TrackingOptions.SUBCOMMANDS) {
            server.leave(READER);
            server.speak(READER, RespVersion.RESP3);
            TrackingOptions model = TrackingOptions.OFF;
            for (String line : Stream.concat(history.stream(), Stream.of(subcommand)).toList()) {
                assertThat(ask(line.replace("TARGET", "" + target))).as("%s after %s", line, history)
                        .isEqualTo(model.reply(line));
                model = model.after(line);
            }
            assertThat(ask("TRACKINGINFO")).as("%s after %s", subcommand, history).isEqualTo(model.info(target));

            server.ask(READER, "MGET ab bc");
            assertChange(WRITER, "ab", model.reports("ab", true, false), model);
            assertChange(READER, "bc", model.reports("bc", true, true), model);
            assertChange(WRITER, "c", model.reports("c", false, false), model);
        }
    }

    /// A key that matches two of the client's prefixes is reported twice: BCAST without PREFIX is not checked for overlaps.
    private void assertChange(int author, String key, boolean isReported, TrackingOptions model) {
        server.ask(author, "INCR " + key);
        server.messages().beforeSleep();
        Reply invalidation = new Reply.Push(List.of(Reply.bulk("invalidate"), Reply.array(Reply.bulk(key))));
        assertThat(Set.copyOf(server.heard(model.redirects() ? TARGET : READER))).as("%s with %s", key, model)
                .withRepresentation(Transcript.REPLIES)
                .isEqualTo(isReported ? Set.of(invalidation) : Set.of());
        assertThat(server.heard(model.redirects() ? READER : TARGET)).isEmpty();
    }

    private String ask(String subcommand) {
        return ReplyText.of(server.ask(READER, "CLIENT " + subcommand));
    }

    @Provide
    Arbitrary<List<String>> histories() {
        return Arbitraries.of(TrackingOptions.HISTORIES);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void prefixesOfOneClientMustNotOverlap(@ForAll("prefixes") String old, @ForAll("prefixes") String one,
            @ForAll("prefixes") String other) {
        server.leave(READER);
        TrackingOptions model = TrackingOptions.OFF;
        for (String line : List.of("TRACKING on bcast" + old, "TRACKING on bcast" + one + other)) {
            assertThat(ask(line)).isEqualTo(model.reply(line));
            model = model.after(line);
        }
        assertThat(ask("TRACKINGINFO")).isEqualTo(model.info(target));
        assertThat(server.messages().memory(server.session(READER))).isEqualTo(String.join("", model.prefixes()).length());
    }

    @Provide
    Arbitrary<String> prefixes() {
        return Arbitraries.of("", " prefix a", " prefix aa", " prefix ab", " prefix b");
    }
}
