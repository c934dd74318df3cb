package readis.storage.bitmaps;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// BITFIELD computes with integers of any width. The model does so without any limit, and then asks whether the result
/// fits.
class BitfieldProperties {

    private static final BigInteger TWO_TO_63 = BigInteger.TWO.pow(63);

    /// One operation on one integer, which holds `before`.
    private record Sum(boolean signed, int width, int offset, BigInteger before, boolean increment, long operand,
            String overflow) {

        String type() {
            return (signed ? "i" : "u") + width;
        }

        BigInteger most() {
            return BigInteger.TWO.pow(signed ? width - 1 : width).subtract(BigInteger.ONE);
        }

        BigInteger least() {
            return signed ? BigInteger.TWO.pow(width - 1).negate() : BigInteger.ZERO;
        }

        /// What stands there afterwards as it would be without a limit. SET of a negative number where there are none
        /// means a huge one.
        BigInteger exact() {
            BigInteger operand = BigInteger.valueOf(operand());
            if (increment) {
                return before.add(operand);
            }
            return !signed && operand.signum() < 0 ? operand.add(TWO_TO_63.shiftLeft(1)) : operand;
        }

        boolean fits() {
            return exact().compareTo(least()) >= 0 && exact().compareTo(most()) <= 0;
        }

        /// What stands there afterwards.
        BigInteger after() {
            if (fits()) {
                return exact();
            }
            return switch (overflow) {
                case "WRAP" -> wrapped(exact());
                case "SAT" -> exact().signum() > 0 ? most() : least();
                default -> before;
            };
        }

        BigInteger wrapped(BigInteger number) {
            BigInteger cut = number.mod(BigInteger.TWO.pow(width));
            return cut.compareTo(most()) > 0 ? cut.subtract(BigInteger.TWO.pow(width)) : cut;
        }

        /// The same operation on the integer that `row` has at its place.
        Sum on(String row) {
            BigInteger found = wrapped(new BigInteger(row.substring(offset, offset + width), 2));
            return new Sum(signed, width, offset, found, increment, operand, overflow);
        }

        String rowAfter(String row) {
            BigInteger after = after();
            String digits = IntStream.range(0, width).mapToObj(i -> after.testBit(width - 1 - i) ? "1" : "0")
                    .collect(Collectors.joining());
            return row.substring(0, offset) + digits + row.substring(offset + width);
        }

        Reply reply() {
            boolean failed = !fits() && overflow.equals("FAIL");
            return failed ? Reply.NULL : Reply.integer((increment ? after() : before).longValueExact());
        }
    }

    @Property
    @Law("STO-61")
    @StatisticsReport(onFailureOnly = true)
    void computesWithIntegersOfAnyWidth(@ForAll("sums") Sum sum) {
        Statistics.label("fits").collect(sum.fits());
        Statistics.label("fits").coverage(fits -> {
            fits.check(true).percentage(share -> share >= 10);
            fits.check(false).percentage(share -> share >= 10);
        });
        computes(sum, Rooms.STORAGE);
    }

    @Property(tries = 200)
    @Law("STO-61")
    void aNumberSignBehindTheOffsetCountsIntegers(@ForAll("sums") Sum sum) {
        Conversation talk = new Conversation(Rooms.STORAGE);
        talk.ask("BITFIELD a SET %s #%s %s".formatted(sum.type(), sum.offset(), sum.before()));
        assertThat(talk.ask("BITFIELD a GET %s %s".formatted(sum.type(), sum.offset() * sum.width())))
                .isEqualTo(Reply.array(Reply.integer(sum.before().longValueExact())));
    }

    /// Each operation sees the writes before it, and OVERFLOW holds until the next one. A mistake at the end of the
    /// command prevents all its operations.
    @Property(tries = 200)
    @Law("STO-61")
    void severalOperationsRunInOrder(@ForAll("severalSums") List<Sum> sums) {
        Conversation talk = new Conversation(Rooms.STORAGE);
        int bytes = sums.stream().mapToInt(sum -> Math.ceilDiv(sum.offset() + sum.width(), 8)).max().orElseThrow();
        String row = "00000000".repeat(bytes);
        StringBuilder command = new StringBuilder("BITFIELD a");
        String overflow = "WRAP";
        List<Reply> replies = new ArrayList<>();
        for (Sum sum : sums) {
            if (!sum.overflow().equals(overflow)) {
                overflow = sum.overflow();
                command.append(" OVERFLOW ").append(overflow);
            }
            String field = sum.type() + " " + sum.offset();
            command.append(" GET %s %s %s %s".formatted(field, sum.increment() ? "INCRBY" : "SET", field, sum.operand()));
            Sum actual = sum.on(row);
            replies.addAll(List.of(Reply.integer(actual.before().longValueExact()), actual.reply()));
            row = actual.rowAfter(row);
        }
        assertThat(talk.ask(command + " GET u64 0")).isInstanceOf(Reply.Error.class);
        assertThat(talk.ask(command.toString())).as("%s", command).isEqualTo(new Reply.Array(replies));
        assertThat(BitRows.held(talk, "a")).isEqualTo(row);
    }

    @Provide
    Arbitrary<List<Sum>> severalSums() {
        return sums().list().ofMinSize(1).ofMaxSize(4);
    }

    private static void computes(Sum sum, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        BitRows.set(talk, "a", "10".repeat(sum.offset()));
        talk.ask("BITFIELD a SET %s %s %s".formatted(sum.type(), sum.offset(), sum.before()));
        String row = BitRows.held(talk, "a");
        assertThat(talk.ask("BITFIELD a OVERFLOW %s %s %s %s %s".formatted(sum.overflow(),
                sum.increment() ? "INCRBY" : "SET", sum.type(), sum.offset(), sum.operand())))
                .isEqualTo(Reply.array(sum.reply()));
        assertThat(BitRows.held(talk, "a")).isEqualTo(sum.rowAfter(row));
        assertThat(talk.ask("BITFIELD_RO a GET %s %s".formatted(sum.type(), sum.offset())))
                .isEqualTo(Reply.array(Reply.integer(sum.after().longValueExact())));
    }

    /// SET of a number that is below all by nearly 2^63 saturates upwards, in Redis as here: no promise is made for it.
    @Provide
    Arbitrary<Sum> sums() {
        Arbitrary<Long> operands = Arbitraries.frequencyOf(Tuple.of(2, Arbitraries.longs().between(-300, 300)),
                Tuple.of(1, Arbitraries.longs()), Tuple.of(1, Arbitraries.of(Long.MAX_VALUE, Long.MIN_VALUE)));
        Arbitrary<Integer> widths = Arbitraries.frequencyOf(Tuple.of(3, Arbitraries.integers().between(1, 64)),
                Tuple.of(1, Arbitraries.of(List.of(1, 8, 63, 64))));
        return Combinators.combine(Arbitraries.of(true, false), widths, Arbitraries.integers().between(0, 70),
                Arbitraries.longs(), Arbitraries.of(true, false), operands, Arbitraries.of("WRAP", "SAT", "FAIL"))
                .as((signed, width, offset, seed, increment, operand, overflow) -> {
                    int fitting = signed ? width : Math.min(width, 63);
                    Sum sum = new Sum(signed, fitting, offset, BigInteger.ZERO, increment, operand, overflow);
                    return new Sum(signed, fitting, offset, sum.wrapped(BigInteger.valueOf(seed)), increment, operand,
                            overflow);
                }).filter(sum -> sum.increment() || !sum.signed() || sum.operand() > Long.MIN_VALUE / 2)
                .withoutEdgeCases();
    }
}
