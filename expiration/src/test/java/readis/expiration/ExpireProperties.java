package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.HandClock;
import readis.storage.Rooms;

/// The conditions of EXPIRE, against a model.
class ExpireProperties {

    /// A key, and what is asked for it.
    ///
    /// @param prelude the request that makes the key, or one that makes none
    /// @param seconds when it shall die, counted from now
    /// @param condition what stands behind the time, a blank before it included
    private record Wish(String prelude, long seconds, String condition) {
        long deadline() {
            return HandClock.BEGINNING + 1000 * seconds;
        }

        /// The four ways to say the same.
        /// A conversation in which the key has been made.
        Conversation begun(Rooms rooms) {
            Conversation talk = Mortality.conversation(rooms);
            talk.ask(prelude);
            talk.heardEffects();
            return talk;
        }
    }

    @Property
    @Law("EXP-6")
    void conditionsHoldAsRedisHasThem(@ForAll("wishes") Wish wish) {
        conditionsHold(wish, Mortality.BASIC_TYPES);
    }

    static void conditionsHold(Wish wish, Rooms rooms) {
        Conversation talk = wish.begun(rooms);
        Optional<Conversation.Held> held = talk.holds("a");
        Map<String, Conversation.Held> before = talk.contents();
        boolean granted = held.isPresent() && allowed(wish, held.get().deadline());
        assertThat(talk.ask("PEXPIREAT a " + wish.deadline() + wish.condition())).as("%s", wish)
                .isEqualTo(Reply.flag(granted));
        if (!granted) {
            assertThat(talk.contents()).as("%s", wish).isEqualTo(before);
        }
    }

    /// Redis's table. A key without a deadline counts as one that dies at the end of time.
    private static boolean allowed(Wish wish, Optional<Long> present) {
        long end = present.orElse(Long.MAX_VALUE);
        return switch (wish.condition().strip()) {
            case "" -> true;
            case "NX" -> present.isEmpty();
            case "XX" -> present.isPresent();
            case "GT", "XX GT" -> wish.deadline() > end;
            case "LT" -> wish.deadline() < end;
            case "LT XX" -> present.isPresent() && wish.deadline() < end;
            default -> throw new IllegalArgumentException(wish.condition());
        };
    }

    @Provide
    Arbitrary<Wish> wishes() {
        Arbitrary<String> preludes = Arbitraries.oneOf(Arbitraries.of("GET a", "SET a x"),
                Arbitraries.of(1, 999, 1000, 1001, 2000, 3000).map("SET a x PX %s"::formatted));
        return Combinators.combine(preludes, Arbitraries.longs().between(-2, 3), Mortality.conditions())
                .as(Wish::new).withoutEdgeCases();
    }
}
