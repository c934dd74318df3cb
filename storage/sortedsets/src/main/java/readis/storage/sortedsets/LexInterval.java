package readis.storage.sortedsets;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// The members from one to another in the order of their bytes, in a set whose members all have one score (Redis:
/// `zlexrangespec`). In any other set it is a stretch that nobody has promised anything about.
record LexInterval(Bound min, Bound max) implements Interval {

    private static final Reply.Error INVALID = Reply.error("ERR min or max not valid string range item");
    private static final int FIRST_BATCH = 16;

    /// One end of an interval.
    private sealed interface Bound {

        /// Before all members: `-`.
        record Lowest() implements Bound {
        }

        /// Behind all members: `+`.
        record Highest() implements Bound {
        }

        /// At this one: `[member`, or `(member` for an end that does not belong to the interval.
        record Member(Bytes member, boolean exclusive) implements Bound {
        }

        static Bound parse(Bytes word) {
            boolean alone = word.length() == 1 || word.length() > 1 && word.at(1) == 0;
            byte first = word.isEmpty() ? 0 : word.at(0);
            if (first == '[' || first == '(') {
                return new Member(word.slice(1, word.length()), first == '(');
            }
            if (!alone || first != '-' && first != '+') {
                throw new CommandException(INVALID);
            }
            return first == '-' ? new Lowest() : new Highest();
        }
    }

    /// The interval between two typed ends.
    ///
    /// @throws CommandException when one of them is none
    static LexInterval parse(Bytes min, Bytes max) {
        return new LexInterval(Bound.parse(min), Bound.parse(max));
    }

    /// The members in the interval, for a command that only reads. Like Redis, it searches a skip list for the start,
    /// whatever the scores.
    Ranks ranksToRead(SortedSet set, long offset, long count, boolean reverse) {
        if (set.isFlat() || set.hasOneScore()) {
            return ranksIn(set, offset, count, reverse);
        }
        return walk(set, searchStart(set, reverse), offset, count, reverse);
    }

    /// The ranks that ZLEXCOUNT counts. Like Redis, it searches a skip list for both ends, whatever the scores.
    Ranks ranksToCount(SortedSet set) {
        if (set.isFlat()) {
            return ranksIn(set, 0, -1, false);
        }
        return ranksToRead(set, 0, 1, false).count() == 0 ? new Ranks(0, 0) : set.ranks(this);
    }

    /// The members in the interval, with the offset and count of LIMIT. A write needs the same result in both encodings.
    ///
    /// With different scores the members are not in byte order, and a skip list's search would end wherever its random
    /// levels lead. This walks instead, exactly as Redis walks a listpack: from the first member that has reached the
    /// interval, until one is past it. It may pass members that are before the interval.
    Ranks ranksIn(SortedSet set, long offset, long count, boolean reverse) {
        if (set.hasOneScore()) {
            return set.ranks(this).limited(offset, count, reverse);
        }
        int start = countWhile(set, 0, set.size(), reverse, member -> isPast(member, !reverse));
        return walk(set, start, offset, count, reverse);
    }

    /// Cuts `ranks` at the first member that is before the interval.
    Ranks whileInside(SortedSet set, Ranks ranks) {
        int inside = countWhile(set, ranks.from(), ranks.count(), false, member -> !isAfter(member, 0));
        return new Ranks(ranks.from(), ranks.from() + inside);
    }

    /// The number of members that a search skips, in the given direction.
    private int searchStart(SortedSet set, boolean reverse) {
        return reverse ? set.size() - set.ranks(new LexInterval(new Bound.Lowest(), max)).to() : set.ranks(this).from();
    }

    /// Skips `start` and `offset` members in the given direction, and stops at the first one that is past the interval. As
    /// in Redis, the result is empty if the set seems to begin after the interval or to end before it.
    private Ranks walk(SortedSet set, int start, long offset, long count, boolean reverse) {
        int last = set.size() - 1;
        if (offset < 0 || offset > last - start || isBefore(memberAt(set, 0), 0) || isAfter(memberAt(set, last), 0)
                || isPast(memberAt(set, reverse ? last - start : start), reverse)) {
            return new Ranks(0, 0);
        }
        int from = start + (int) offset;
        int taken = countWhile(set, from, count < 0 ? set.size() : count, reverse, member -> !isPast(member, reverse));
        Ranks ranks = new Ranks(from, from + taken);
        return reverse ? ranks.fromTheEnd(set.size()) : ranks;
    }

    private static Bytes memberAt(SortedSet set, int rank) {
        Bytes[] found = new Bytes[1];
        set.forEach(new Ranks(rank, rank + 1), false, (member, _) -> found[0] = member);
        return found[0];
    }

    /// Whether a walk in this direction has left the interval at `member`.
    private boolean isPast(Bytes member, boolean reverse) {
        return reverse ? isAfter(member, 0) : isBefore(member, 0);
    }

    /// Skips `from` members in the given direction, and counts up to `limit` consecutive ones that are `wanted`. A visit
    /// cannot be stopped, so it reads batches that double in size.
    private static int countWhile(SortedSet set, int from, long limit, boolean reverse, Predicate<Bytes> wanted) {
        int most = (int) Math.min(limit, set.size() - from);
        int counted = 0;
        while (counted < most) {
            Ranks batch = new Ranks(from + counted, from + (int) Math.min(most, 2L * counted + FIRST_BATCH));
            List<Bytes> members = new ArrayList<>(batch.count());
            set.forEach(reverse ? batch.fromTheEnd(set.size()) : batch, reverse, (member, _) -> members.add(member));
            for (Bytes member : members) {
                if (!wanted.test(member)) {
                    return counted;
                }
                counted++;
            }
        }
        return counted;
    }

    @Override
    public boolean isAfter(Bytes member, double score) {
        return switch (min) {
            case Bound.Lowest() -> false;
            case Bound.Highest() -> true;
            case Bound.Member(Bytes first, boolean exclusive) -> member.compareTo(first) < (exclusive ? 1 : 0);
        };
    }

    @Override
    public boolean isBefore(Bytes member, double score) {
        return switch (max) {
            case Bound.Lowest() -> true;
            case Bound.Highest() -> false;
            case Bound.Member(Bytes last, boolean exclusive) -> member.compareTo(last) > (exclusive ? -1 : 0);
        };
    }
}
