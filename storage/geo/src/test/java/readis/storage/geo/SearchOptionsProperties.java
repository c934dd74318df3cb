package readis.storage.geo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Combinations;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// Every search command with its units and options, on five cities whose distances all differ. The model measures the
/// distance to each city. [SearchProperties] varies the geometry, and [PositionProperties] checks scores and GEOPOS.
class SearchOptionsProperties {

    private static final Map<String, Double> METRES_PER_UNIT = Map.of("m", 1.0, "KM", 1000.0, "ft", 0.3048, "MI", 1609.34);
    private static final List<String> CITIES = List.of("Palermo", "Catania", "Naples", "Rome", "Tunis");
    private static final Position AT_SEA = new Position(13, 39);

    /// A search as GEOSEARCH takes it. A box is `2 * radius` wide and `3 * radius` high.
    ///
    /// @param center a city, or empty for [#AT_SEA]
    /// @param radius in metres
    private record Query(String center, double radius, boolean isBox, String unit, String options) {

        /// The beginnings of the commands that return the result.
        List<String> readCommands() {
            return isBox ? List.of("GEOSEARCH k " + area()) : List.of("GEOSEARCH k " + area(), older(""), older("_RO"));
        }

        String area() {
            return (center.isEmpty() ? "FROMLONLAT 13 39" : "FROMMEMBER " + center)
                    + (isBox ? " BYBOX " + inUnit(2 * radius) + " " + inUnit(3 * radius) : " BYRADIUS " + inUnit(radius))
                    + " " + unit + options;
        }

        String older(String suffix) {
            return (center.isEmpty() ? "GEORADIUS" + suffix + " k 13 39" : "GEORADIUSBYMEMBER" + suffix + " k " + center)
                    + " " + inUnit(radius) + " " + unit + options;
        }

        double inUnit(double metres) {
            return metres / METRES_PER_UNIT.get(unit);
        }
    }

    private final Conversation client = new Conversation(Rooms.configurable(List.of()));
    private final Map<String, Position> positions = new TreeMap<>(Map.of("", AT_SEA));

    SearchOptionsProperties() {
        client.ask("GEOADD k 13.36 38.12 Palermo 15.09 37.5 Catania 14.27 40.85 Naples 12.5 41.9 Rome 10.18 36.81 Tunis");
        CITIES.forEach(city -> positions.put(city, Geo.position(client, city)));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void geodistIsTheDistanceInTheUnit(@ForAll("cities") String one, @ForAll("cities") String other,
            @ForAll("units") String unit) {
        assertThat(client.ask("GEODIST k " + one + " " + other + " " + unit)).isEqualTo(distance(one, other, unit));
        assertThat(client.ask("GEODIST k " + one + " " + other)).isEqualTo(distance(one, other, "m"));
        assertThat(client.ask("GEODIST k " + one + " Atlantis " + unit)).isEqualTo(Reply.NULL);
    }

    /// The columns have a fixed order, whatever the order of their options.
    @Property(tries = 300)
    @Law("STO-72")
    void aSearchShowsTheRequestedColumns(@ForAll("queries") Query query, @ForAll("columns") String columns) {
        List<Reply> expected = found(query).stream().map(city -> row(city, query, columns)).toList();
        for (String command : query.readCommands()) {
            List<Reply> rows = Geo.items(client.ask(command + " " + columns));
            if (query.options().isEmpty()) {
                assertThat(rows).as(command).containsExactlyInAnyOrderElementsOf(expected);
            } else {
                assertThat(rows).as(command).isEqualTo(expected);
            }
        }
    }

    /// The target holds a string with a TTL before. An empty result deletes it.
    @Property(tries = 200)
    @Law("STO-72")
    void aStoreReplacesItsTargetWithPositionsOrDistances(@ForAll("queries") Query query, @ForAll boolean storesDistance,
            @ForAll boolean usesOlderCommand) {
        String command = usesOlderCommand && !query.isBox()
                ? query.older("") + (storesDistance ? " STOREDIST target" : " STORE target")
                : "GEOSEARCHSTORE target k " + query.area() + (storesDistance ? " STOREDIST" : "");
        List<String> cities = found(query);
        client.ask("CONFIG SET zset-max-listpack-entries 2 zset-max-listpack-value 6");
        client.ask("SET target old PX 100");
        assertThat(client.ask(command + " WITHHASH")).isInstanceOf(Reply.Error.class);
        assertThat(client.ask(command)).as(command).isEqualTo(Reply.integer(cities.size()));
        assertThat(client.ask("ZCARD target")).isEqualTo(Reply.integer(cities.size()));
        assertThat(client.holds("target").flatMap(Conversation.Held::deadline)).as("the target's TTL").isEmpty();
        boolean isSmall = cities.size() <= 2 && cities.stream().allMatch(city -> city.length() <= 6);
        assertThat(client.ask("OBJECT ENCODING target"))
                .isEqualTo(cities.isEmpty() ? Reply.NULL : Reply.bulk(isSmall ? "listpack" : "skiplist"));
        for (String city : cities) {
            double expected = storesDistance ? query.inUnit(metres(query.center(), city)) : score("k", city);
            assertThat(score("target", city)).as(command).isCloseTo(expected, within(1e-6));
        }
    }

    /// COUNT without an order takes the nearest.
    private List<String> found(Query query) {
        Comparator<String> nearestFirst = Comparator.comparing(city -> metres(query.center(), city));
        return CITIES.stream().filter(city -> isInside(city, query))
                .sorted(query.options().contains("DESC") ? nearestFirst.reversed() : nearestFirst)
                .limit(query.options().contains("COUNT 2") ? 2 : CITIES.size()).toList();
    }

    private boolean isInside(String city, Query query) {
        Position center = positions.get(query.center());
        Position place = positions.get(city);
        Position corner = new Position(center.longitude(), place.latitude());
        return query.isBox()
                ? Geo.distance(center, corner) <= 1.5 * query.radius() && Geo.distance(corner, place) <= query.radius()
                : Geo.distance(center, place) <= query.radius();
    }

    private Reply row(String city, Query query, String columns) {
        List<Reply> row = new ArrayList<>(List.of(Reply.bulk(city)));
        if (columns.contains("WITHDIST")) {
            row.add(distance(query.center(), city, query.unit()));
        }
        if (columns.contains("WITHHASH")) {
            row.add(Reply.integer((long) score("k", city)));
        }
        if (columns.contains("WITHCOORD")) {
            row.addAll(Geo.items(client.ask("GEOPOS k " + city)));
        }
        return columns.isEmpty() ? Reply.bulk(city) : new Reply.Array(row);
    }

    private double metres(String one, String other) {
        return Geo.distance(positions.get(one), positions.get(other));
    }

    private Reply distance(String one, String other, String unit) {
        return Reply.bulk(String.format(Locale.ROOT, "%.4f", metres(one, other) / METRES_PER_UNIT.get(unit)));
    }

    private double score(String key, String city) {
        return ((Reply.Double) client.ask("ZSCORE " + key + " " + city)).value();
    }

    @Provide
    Arbitrary<String> cities() {
        return Arbitraries.of(CITIES);
    }

    @Provide
    Arbitrary<String> units() {
        return Arbitraries.of("m", "KM", "ft", "MI");
    }

    @Provide
    Arbitrary<String> columns() {
        return Arbitraries.of(Combinations.of("").thenAnyOf("WITHCOORD", "WITHHASH", "WITHDIST").lines());
    }

    @Provide
    Arbitrary<Query> queries() {
        return Combinators.combine(Arbitraries.oneOf(cities(), Arbitraries.just("")),
                Arbitraries.of(0.0, 150e3, 250e3, 350e3, 700e3), Arbitraries.of(false, true), units(),
                Arbitraries.of("", " ASC", " DESC", " COUNT 2", " COUNT 2 DESC", " COUNT 9 ANY DESC")).as(Query::new);
    }
}
