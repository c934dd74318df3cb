package readis.storage.strings;

import static readis.storage.strings.DeadlineUnit.PXAT;

import java.util.Optional;
import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.storage.Database;

/// What SET was asked for beside the key and the value.
///
/// @param condition when to set at all
/// @param get whether the reply is the old value
/// @param keepDeadline whether a deadline that the key has stays
/// @param deadline when the key is to die (Unix time in ms)
/// @param isLasting whether the request means the same at any time
/// @param comparison what must be true of the current value
record SetOptions(Condition condition, boolean get, boolean keepDeadline, OptionalLong deadline, boolean isLasting,
        Optional<ValueCondition> comparison) {

    enum Condition { ALWAYS, IF_MISSING, IF_PRESENT }

    static final SetOptions NONE =
            new SetOptions(Condition.ALWAYS, false, false, OptionalLong.empty(), true, Optional.empty());

    /// Reads the options from the fourth word on. `now` is the time from which relative deadlines count, in ms.
    ///
    /// @throws CommandException with Redis's error where options are unknown, repeated in contradiction or out of range
    static SetOptions parse(Request request, long now) {
        return request.size() == 3 ? NONE : new Parser(request, 3, true, now).parse();
    }

    /// Reads the options of MSETEX, which start at `first` and include neither GET nor comparisons.
    static SetOptions ofMsetex(Request request, int first, long now) {
        return new Parser(request, first, false, now).parse();
    }

    /// The options of a command whose only one is a deadline.
    static SetOptions dyingAt(long deadline) {
        return new SetOptions(Condition.ALWAYS, false, false, OptionalLong.of(deadline), false, Optional.empty());
    }

    /// Whether all conditions for setting `key` hold.
    boolean allows(Database database, Bytes key) {
        return (!dependsOnThePresent() || allows(database.find(key).isPresent()))
                && (comparison.isEmpty() || comparison.get().holdsFor(database.find(key, StringValue.class)));
    }

    /// Whether it matters if the key is there, alive.
    private boolean dependsOnThePresent() {
        return condition != Condition.ALWAYS || keepDeadline;
    }

    private boolean allows(boolean present) {
        return switch (condition) {
            case ALWAYS -> true;
            case IF_MISSING -> !present;
            case IF_PRESENT -> present;
        };
    }

    private static final class Parser {
        private final Request request;
        private final long now;
        private final boolean isSingleKey;
        private int position;
        private Optional<ValueCondition> comparison = Optional.empty();
        private Condition condition = Condition.ALWAYS;
        private boolean get;
        private boolean keepDeadline;
        private Optional<DeadlineUnit> unit = Optional.empty();
        private Bytes amount = Bytes.EMPTY;

        Parser(Request request, int first, boolean isSingleKey, long now) {
            this.position = first;
            this.isSingleKey = isSingleKey;
            this.request = request;
            this.now = now;
        }

        SetOptions parse() {
            while (position < request.size()) {
                readOption(request.word(position++));
            }
            String command = isSingleKey ? "set" : "msetex";
            OptionalLong deadline = unit.map(chosen -> OptionalLong.of(chosen.deadline(amount, now, command)))
                    .orElse(OptionalLong.empty());
            return new SetOptions(condition, get, keepDeadline, deadline, unit.orElse(PXAT) == PXAT, comparison);
        }

        private void readOption(Bytes option) {
            if (option.equalsIgnoreCase("nx")) {
                readCondition(Condition.IF_MISSING);
            } else if (option.equalsIgnoreCase("xx")) {
                readCondition(Condition.IF_PRESENT);
            } else if (isSingleKey && option.equalsIgnoreCase("get")) {
                get = true;
            } else if (option.equalsIgnoreCase("keepttl")) {
                require(unit.isEmpty());
                keepDeadline = true;
            } else {
                DeadlineUnit.named(option).ifPresentOrElse(this::readTime, () -> readComparison(option));
            }
        }

        /// As in Redis 8.8, NX or XX may follow a comparison but not precede it.
        private void readComparison(Bytes option) {
            ValueCondition.Operator operator = ValueCondition.Operator.named(option)
                    .orElseThrow(() -> new CommandException(Errors.SYNTAX));
            require(isSingleKey && condition == Condition.ALWAYS && position < request.size());
            require(comparison.isEmpty() || comparison.get().operator() == operator);
            comparison = Optional.of(new ValueCondition(operator, request.word(position++)));
        }

        private void readCondition(Condition wanted) {
            require(condition == Condition.ALWAYS || condition == wanted);
            condition = wanted;
        }

        /// Only one unit, though Redis lets it be said twice: the last one counts.
        private void readTime(DeadlineUnit named) {
            require(unit.orElse(named) == named && !keepDeadline && position < request.size());
            unit = Optional.of(named);
            amount = request.word(position++);
        }

        private static void require(boolean condition) {
            if (!condition) {
                throw new CommandException(Errors.SYNTAX);
            }
        }
    }
}
