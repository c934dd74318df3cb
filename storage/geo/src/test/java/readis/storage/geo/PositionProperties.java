package readis.storage.geo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.storage.Combinations;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// What is stored of a position is the cell that it lies in, and what is read is the middle of that. The model halves the
/// map, 26 times in each direction, and looks on which side the position lies.
class PositionProperties {

    private static final BigDecimal EAST = new BigDecimal("180");
    private static final BigDecimal NORTH = new BigDecimal("85.05112878");

    private record Place(BigDecimal longitude, BigDecimal latitude) {

        String geoadd() {
            return "GEOADD k " + longitude.toPlainString() + " " + latitude.toPlainString() + " m";
        }

        /// A bit for each halving, east and north being 1; those of the longitude and of the latitude by turns.
        long bits() {
            long bits = 0;
            BigDecimal[] from = {EAST.negate(), NORTH.negate()};
            BigDecimal[] to = {EAST, NORTH};
            for (int i = 0; i < 52; i++) {
                BigDecimal number = i % 2 == 0 ? longitude : latitude;
                BigDecimal middle = from[i % 2].add(to[i % 2]).divide(BigDecimal.TWO);
                boolean upper = number.compareTo(middle) >= 0;
                (upper ? from : to)[i % 2] = middle;
                bits = bits << 1 | (upper ? 1 : 0);
            }
            return bits;
        }
    }

    @Property
    @Law("STO-70")
    void aPositionIsStoredAsItsCellAndReadAsTheMiddleOfThat(@ForAll("places") Place place) {
        isReadFromItsCell(place, Rooms.STORAGE);
    }

    /// One invalid position prevents the whole command.
    @Property(tries = 100)
    @Law("STO-70")
    void geoaddAddsAndMovesMembersAsItsOptionsSay(@ForAll("places") Place old, @ForAll("places") Place place,
            @ForAll("options") String options) {
        Conversation talk = new Conversation(Rooms.STORAGE);
        talk.ask(old.geoadd());
        String position = place.longitude().toPlainString() + " " + place.latitude().toPlainString();
        String command = "%s %s m %s new".formatted(options, position, position);
        assertThat(talk.ask(command + " 0 85.06 north")).isInstanceOf(Reply.Error.class);
        boolean adds = !options.contains("XX");
        boolean moves = !options.contains("NX") && old.bits() != place.bits();
        int count = (adds ? 1 : 0) + (moves && options.contains("CH") ? 1 : 0);
        assertThat(talk.ask(command)).isEqualTo(options.contains("NX XX") ? Errors.SYNTAX : Reply.integer(count));
        assertThat(talk.ask("ZMSCORE k m new")).isEqualTo(Reply.array(new Reply.Double(moves ? place.bits() : old.bits()),
                adds ? new Reply.Double(place.bits()) : Reply.NULL));
        assertThat(talk.ask(command)).as("repeated").isIn(Errors.SYNTAX, Reply.integer(0));
    }

    @Provide
    Arbitrary<String> options() {
        return Arbitraries.of(Combinations.of("GEOADD k").thenAnyOf("NX", "XX", "CH").lines());
    }

    private static void isReadFromItsCell(Place place, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        talk.ask(place.geoadd());
        assertThat(talk.ask("ZSCORE k m")).isEqualTo(new Reply.Double(place.bits()));
        Position read = Geo.position(talk, "m");
        double halfACell = Math.scalb(1 + 1e-6, -Cell.FINEST);
        assertThat(read.longitude()).isCloseTo(place.longitude().doubleValue(), within(180 * halfACell));
        assertThat(read.latitude()).isCloseTo(place.latitude().doubleValue(), within(85.05112878 * halfACell));
        Place again = new Place(BigDecimal.valueOf(read.longitude()), BigDecimal.valueOf(read.latitude()));
        assertThat(talk.ask(again.geoadd().replace("k ", "k CH "))).isEqualTo(Reply.integer(0));
    }

    /// All of the map but its very end in the north and east, which is a cell of its own.
    @Provide
    Arbitrary<Place> places() {
        return Combinators.combine(degrees(EAST), degrees(NORTH)).as(Place::new);
    }

    private static Arbitrary<BigDecimal> degrees(BigDecimal end) {
        return Arbitraries.bigDecimals().between(end.negate(), end.subtract(new BigDecimal("1e-8"))).ofScale(8);
    }
}
