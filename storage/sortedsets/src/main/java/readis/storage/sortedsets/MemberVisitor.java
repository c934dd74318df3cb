package readis.storage.sortedsets;

import readis.protocol.Bytes;

/// Is shown members of a sorted set, one after the other.
@FunctionalInterface
public interface MemberVisitor {

    void visit(Bytes member, double score);

    /// Whether it uses the scores. If not, it may be passed NaN instead, which saves parsing the scores of a listpack.
    default boolean needsScores() {
        return true;
    }
}
