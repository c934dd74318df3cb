package readis.storage.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// What PFCOUNT keeps in the header is never older than the registers.
class CacheProperties {

    @Property(tries = 500)
    @Law("STO-65")
    void theCacheAnswersWhatWouldBeComputed(@ForAll("conversations") List<String> lines) {
        answersAnew(lines, RegisterProperties.rows(40));
    }

    /// PFCOUNT of two keys has no cache.
    private static void answersAnew(List<String> lines, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        for (String line : lines) {
            Reply reply = talk.ask(line);
            if (line.startsWith("PFCOUNT")) {
                assertThat(reply).as(line).isEqualTo(talk.ask(line + " nobody"));
            }
        }
    }

    @Provide
    Arbitrary<List<String>> conversations() {
        return Arbitraries.of("PFADD a x", "PFADD a y z", "PFADD b 1 2 3", "PFMERGE a b", "PFMERGE b a", "PFCOUNT a",
                "PFCOUNT b", "PFDEBUG TODENSE zero", "PFADD zero").list().ofMaxSize(12).withoutEdgeCases();
    }
}
