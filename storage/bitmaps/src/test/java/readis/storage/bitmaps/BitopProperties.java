package readis.storage.bitmaps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// BITOP asks the same question at each place of all its rows.
class BitopProperties {

    private record Question(String operator, List<String> rows) {

        int length() {
            return rows.stream().mapToInt(String::length).max().orElseThrow();
        }

        char answer(int place) {
            int ones = (int) rows.stream().filter(row -> place < row.length() && row.charAt(place) == '1').count();
            boolean inFirst = rows.getFirst().startsWith("1", place);
            return switch (operator) {
                case "AND" -> ones == rows.size();
                case "OR" -> ones > 0;
                case "XOR" -> ones % 2 == 1;
                case "ONE" -> ones == 1;
                case "DIFF" -> inFirst && ones == 1;
                case "DIFF1" -> !inFirst && ones > 0;
                case "ANDOR" -> inFirst && ones > 1;
                default -> ones == 0;
            } ? '1' : '0';
        }
    }

    @Property(tries = 500)
    @Law("STO-62")
    void combinesRowsBitByBit(@ForAll("questions") Question question) {
        combines(question, Rooms.STORAGE);
    }

    private static void combines(Question question, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        StringBuilder names = new StringBuilder();
        for (int i = 0; i < question.rows().size(); i++) {
            names.append(" k").append(i);
            if (!question.rows().get(i).isEmpty()) {
                BitRows.set(talk, "k" + i, question.rows().get(i));
            }
        }
        talk.ask("SET a old PX 100");
        for (String mistake : List.of("BITOP NOT k0 k1 k2", "BITOP DIFF k0 k1", "BITOP DIFF1 k0 k1", "BITOP ANDOR k0 k1")) {
            assertThat(talk.ask(mistake)).as(mistake).isInstanceOf(Reply.Error.class);
        }
        assertThat(talk.ask("BITOP %s a%s".formatted(question.operator(), names)))
                .isEqualTo(Reply.integer(question.length() / 8));
        String expected = IntStream.range(0, question.length()).mapToObj(question::answer)
                .collect(StringBuilder::new, StringBuilder::append, StringBuilder::append).toString();
        assertThat(BitRows.held(talk, "a")).isEqualTo(expected);
        assertThat(talk.holds("a").flatMap(Conversation.Held::deadline)).as("the target's TTL").isEmpty();
    }

    @Provide
    Arbitrary<Question> questions() {
        Arbitrary<List<String>> rows = BitRows.rows().list().ofMinSize(1).ofMaxSize(4);
        Arbitrary<Question> several = Combinators.combine(Arbitraries.of("AND", "OR", "XOR", "ONE"), rows)
                .as(Question::new);
        Arbitrary<Question> contrasts = Combinators.combine(Arbitraries.of("DIFF", "DIFF1", "ANDOR"),
                BitRows.rows().list().ofMinSize(2).ofMaxSize(4)).as(Question::new);
        Arbitrary<Question> single = BitRows.rows().map(row -> new Question("NOT", List.of(row)));
        return Arbitraries.oneOf(several, several, contrasts, single).withoutEdgeCases();
    }
}
