package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Directive;

/// Keyspace notifications, with real commands as the source of events.
class KeyEventProperties {

    private static final int SUBSCRIBER = 1;
    private static final int WRITER = 2;
    private static final String CLASSES_IN_A = "g$lshzxetd";

    /// A script with every class of event. After each line are its events, each with the letter of its class.
    /// PFCOUNT changes its key, by caching the result, but that is never published.
    private static final String SCRIPT = """
            GET k -> m keymiss
            SET k v PX 1 -> n new, $ set, g expire
            (a second passes); GET k -> x expired, m keymiss
            RPUSH k x; (k is evicted) -> n new, l rpush, e evicted
            SADD k x; DEL k -> n new, s sadd, g del
            HSET k f x; DEL k -> n new, h hset, g del
            ZADD k 1 x; DEL k -> n new, z zadd, g del
            PFADD k x; PFCOUNT k; DEL k -> n new, $ pfadd, g del
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1 f x -> n new, t xgroup-create, t xadd
            XGROUP CREATE k h 0; XGROUP SETID k h $; XGROUP DESTROY k h -> t xgroup-create, t xgroup-setid, t xgroup-destroy
            XREADGROUP GROUP g p STREAMS k >; XACK k g 1 -> t xgroup-createconsumer
            XGROUP CREATECONSUMER k g q; XGROUP DELCONSUMER k g q -> t xgroup-createconsumer, t xgroup-delconsumer
            XSETID k 2; DEL k -> t xsetid, g del
            """;

    /// The setting changes while the server runs. A refused value, which has the unknown letter `?`, changes nothing.
    @Property(tries = 100)
    @Law("PUB-5")
    void theLettersSelectTheEventsOfCommands(@ForAll("settings") List<String> settings) {
        Studio server = new KeyStudio();
        Transcript transcript = new Transcript(server);
        Directive<String> setting = server.messages().notifications().classes();
        transcript.play(SUBSCRIBER, "PSUBSCRIBE *");
        transcript.play(WRITER, "SELECT 1");
        for (String letters : settings) {
            setting.set(letters);
            assertThatThrownBy(() -> setting.set("KEAmn?"))
                    .hasMessage("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
            for (String row : SCRIPT.lines().toList()) {
                String[] linesAndEvents = row.split(" -> ", 2);
                transcript.play(WRITER, linesAndEvents[0]);
                assertThat(transcript.received(SUBSCRIBER)).as("the messages of %s with %s", linesAndEvents[0], letters)
                        .isEqualTo(messages(linesAndEvents[1], letters));
            }
        }
    }

    private static List<String> messages(String events, String letters) {
        List<String> messages = new ArrayList<>();
        for (String event : events.split(", ", -1)) {
            boolean isEnabled = letters.replace("A", CLASSES_IN_A).contains(event.substring(0, 1));
            String name = event.substring(2);
            if (isEnabled && letters.contains("K")) {
                messages.add("pmessage * __keyspace@1__:k " + name);
            }
            if (isEnabled && letters.contains("E")) {
                messages.add("pmessage * __keyevent@1__:" + name + " k");
            }
        }
        return messages;
    }

    @Provide
    Arbitrary<List<String>> settings() {
        return letters().list().ofMinSize(1).ofMaxSize(3);
    }

    /// CONFIG GET abbreviates the ten classes to `A`, and then leaves out `n`, as in Redis.
    @Property(tries = 200)
    void theSettingIsShownInACanonicalForm(@ForAll("letters") String letters) {
        StringBuilder expected = new StringBuilder();
        for (char letter : (CLASSES_IN_A + "nKEm").toCharArray()) {
            if (letters.replace("A", CLASSES_IN_A).indexOf(letter) >= 0) {
                expected.append(letter);
            }
        }
        Directive<String> setting = new Studio().messages().notifications().classes();
        setting.set(letters);
        assertThat(setting.text()).isEqualTo(expected.toString().replace(CLASSES_IN_A, "A").replace("An", "A"));
    }

    /// A few letters, or nearly all that `A` stands for.
    @Provide
    Arbitrary<String> letters() {
        Arbitrary<String> few = Arbitraries.strings().withChars(CLASSES_IN_A + "Anm").ofMaxLength(4);
        Arbitrary<String> most = Arbitraries.chars().with(CLASSES_IN_A + "nm")
                .map(omitted -> (CLASSES_IN_A + "nm").replace(omitted.toString(), ""));
        return Arbitraries.oneOf(few, few, most)
                .flatMap(classes -> Arbitraries.of("KE", "EK", "K", "E", "").map(channels -> channels + classes));
    }

    /// The key has any byte in its middle. Half of the bytes are invalid UTF-8 there.
    @Property(tries = 200)
    @Law("PUB-5")
    void aMessageNamesTheDatabaseAndTheExactKey(@ForAll @IntRange(max = 15) int database, @ForAll byte middle) {
        String key = "a" + (char) Byte.toUnsignedInt(middle) + "b";
        Studio server = new Studio();
        server.messages().notifications().classes().set("KEm");
        server.ask(SUBSCRIBER, "PSUBSCRIBE __keyspace@*__:a?b __keyevent@*");

        server.messages().notifications().onMiss(database, Bytes.ofLatin1(key));

        assertThat(server.heard(SUBSCRIBER)).map(push -> ((Reply.Push) push).items().subList(2, 4)).containsExactly(
                List.of(Reply.bulk(Bytes.ofLatin1("__keyspace@" + database + "__:" + key)), Reply.bulk("keymiss")),
                List.of(Reply.bulk("__keyevent@" + database + "__:keymiss"), Reply.bulk(Bytes.ofLatin1(key))));
    }
}
