package readis.storage.bitmaps;

import static readis.protocol.command.AclCategory.BITMAP;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;
import readis.storage.strings.RawString;
import readis.storage.strings.StringValue;

/// BITOP: combines whole strings bit by bit, in plain loops over bytes, which the JIT compiler vectorizes.
///
/// The result is as long as the longest string; the shorter ones, and keys that are not there, go on with zeros.
///
/// Redis 8.2 added four operators. With X the first key and Y the union of the others, DIFF is `X & ~Y`, DIFF1 is `~X & Y`
/// and ANDOR is `X & Y`. ONE keeps the bits that exactly one source has. Their effect is a SET, which Redis 7.2 can replay.
final class BitopCommand {

    private enum Operator { AND, OR, XOR, NOT, DIFF, DIFF1, ANDOR, ONE }

    private static final Set<Operator> FIRST_AGAINST_OTHERS = Set.of(Operator.DIFF, Operator.DIFF1, Operator.ANDOR);
    private static final Reply.Error ONE_SOURCE =
            Reply.error("ERR BITOP NOT must be called with a single source key.");

    private final Keyspace keyspace;

    BitopCommand(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    Command row() {
        return Command.named("bitop").group("bitmap").since("2.6.0").complexity("O(N)")
                .summary("Performs bitwise operations on multiple strings, and stores the result.")
                .syntax("<operation=AND | OR | XOR | NOT | DIFF@8.2.0 | DIFF1@8.2.0 | ANDOR@8.2.0 | ONE@8.2.0>"
                        + " destkey:key key...")
                .keys(KeySpec.at(2, "OW update"), KeySpec.range(3, -1, 1, "RO access"))
                .flags(WRITE, DENYOOM).categories(BITMAP).runs(this::run);
    }

    private Reply run(Session session, Request request) {
        Operator operator = operatorNamed(request.word(1));
        if (operator == Operator.NOT && request.size() != 4) {
            throw new CommandException(ONE_SOURCE);
        }
        if (FIRST_AGAINST_OTHERS.contains(operator) && request.size() == 4) {
            throw new CommandException(
                    Reply.error("ERR BITOP %s must be called with at least two source keys.".formatted(operator)));
        }
        Database database = keyspace.of(session);
        List<Bits> sources = new ArrayList<>();
        for (int i = 3; i < request.size(); i++) {
            sources.add(database.read(request.word(i), StringValue.class).map(Bits::of).orElse(Bits.NONE));
        }
        int length = sources.stream().mapToInt(Bits::bytes).max().orElseThrow();
        store(session, request.word(2), length, operator, sources);
        return Reply.integer(length);
    }

    private static Operator operatorNamed(Bytes word) {
        for (Operator operator : Operator.values()) {
            if (word.equalsIgnoreCase(operator.name())) {
                return operator;
            }
        }
        throw new CommandException(Errors.SYNTAX);
    }

    private void store(Session session, Bytes key, int length, Operator operator, List<Bits> sources) {
        Database database = keyspace.of(session);
        boolean isNewer = operator == Operator.ONE || FIRST_AGAINST_OTHERS.contains(operator);
        if (length > 0) {
            byte[] result = combine(length, operator, sources);
            keyspace.store(session, key, RawString.owning(result));
            database.changed(Kind.STRING, "set", key);
            if (isNewer) {
                keyspace.effects().insteadOf(database.index(),
                        () -> Request.of(List.of(Bytes.of("SET"), key, Bytes.copyOf(result, 0, length))));
            }
        } else if (database.erase(key)) {
            database.changed(Kind.GENERIC, "del", key);
            if (isNewer) {
                keyspace.effects().insteadOf(database.index(), Request.of(List.of(Bytes.of("DEL"), key)));
            }
        }
    }

    private static byte[] combine(int length, Operator operator, List<Bits> sources) {
        byte[] first = new byte[length];
        System.arraycopy(sources.getFirst().lend(), 0, first, 0, sources.getFirst().bytes());
        List<Bits> others = sources.subList(1, sources.size());
        return switch (operator) {
            case AND -> and(first, others);
            case OR -> or(first, others);
            case XOR -> xor(first, others);
            case NOT -> not(first);
            case DIFF -> and(first, only(not(or(new byte[length], others))));
            case DIFF1 -> and(not(first), only(or(new byte[length], others)));
            case ANDOR -> and(first, only(or(new byte[length], others)));
            case ONE -> exactlyOne(length, sources);
        };
    }

    private static List<Bits> only(byte[] bytes) {
        return List.of(Bits.of(RawString.owning(bytes)));
    }

    private static byte[] exactlyOne(int length, List<Bits> sources) {
        byte[] result = new byte[length];
        for (int i = 0; i < length; i++) {
            long seen = 0;
            long repeated = 0;
            for (Bits source : sources) {
                repeated |= seen & source.oneByte(i);
                seen |= source.oneByte(i);
            }
            result[i] = (byte) (seen & ~repeated);
        }
        return result;
    }

    /// Changes `result` and returns it, as the other three operations do.
    private static byte[] and(byte[] result, List<Bits> sources) {
        for (Bits source : sources) {
            byte[] bytes = source.lend();
            for (int i = 0; i < source.bytes(); i++) {
                result[i] &= bytes[i];
            }
            Arrays.fill(result, source.bytes(), result.length, (byte) 0);
        }
        return result;
    }

    private static byte[] or(byte[] result, List<Bits> sources) {
        for (Bits source : sources) {
            byte[] bytes = source.lend();
            for (int i = 0; i < source.bytes(); i++) {
                result[i] |= bytes[i];
            }
        }
        return result;
    }

    private static byte[] xor(byte[] result, List<Bits> sources) {
        for (Bits source : sources) {
            byte[] bytes = source.lend();
            for (int i = 0; i < source.bytes(); i++) {
                result[i] ^= bytes[i];
            }
        }
        return result;
    }

    private static byte[] not(byte[] result) {
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) ~result[i];
        }
        return result;
    }
}
