package readis.storage.sortedsets;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.EncodedReplies;
import readis.protocol.LazyList;
import readis.protocol.Reply;
import readis.protocol.RespVersion;
import readis.protocol.command.Session;

/// Gathers members for a reply. With their scores they are pairs in RESP3, and in RESP2, which had none when that was
/// decided, members and scores by turns.
final class MemberReplies implements MemberVisitor {

    private final boolean withScores;
    private final boolean inPairs;
    /// Without scores, the members are encoded while they are still in the CPU cache.
    private final EncodedReplies.Builder encoded = new EncodedReplies.Builder();
    private final List<byte[]> members = new ArrayList<>();
    private double[] scores = {};

    /// @param withScores whether the scores are wanted
    /// @param inPairs whether a member and its score are an array of their own
    MemberReplies(boolean withScores, boolean inPairs) {
        this.withScores = withScores;
        this.inPairs = inPairs;
    }

    /// For the client of `session`, as nearly all commands do it.
    static MemberReplies of(Session session, boolean withScores) {
        return new MemberReplies(withScores, session.version() == RespVersion.RESP3);
    }

    @Override
    public void visit(Bytes member, double score) {
        if (withScores) {
            scores = members.size() < scores.length ? scores : Arrays.copyOf(scores, 2 * scores.length + 1);
            scores[members.size()] = score;
            members.add(member.lend());
        } else {
            encoded.add(Reply.bulk(member));
        }
    }

    @Override
    public boolean needsScores() {
        return withScores;
    }

    Reply reply() {
        if (!withScores) {
            return new Reply.Array(encoded.end());
        }
        return new Reply.Array(inPairs ? new LazyList<>(members.size(), i -> Reply.array(member(i), score(i)))
                : new LazyList<>(2 * members.size(), i -> i % 2 == 0 ? member(i / 2) : score(i / 2)));
    }

    private Reply member(int index) {
        return Reply.bulk(Bytes.owning(members.get(index)));
    }

    private Reply score(int index) {
        return new Reply.Double(scores[index]);
    }
}
