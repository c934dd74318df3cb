package readis.storage.sortedsets;

import readis.protocol.Bytes;
import readis.protocol.EncodedReplies;
import readis.protocol.Reply;
import readis.protocol.RespVersion;
import readis.protocol.command.Session;

/// Gathers members for a reply. With their scores they are pairs in RESP3, and in RESP2, which had none when that was
/// decided, members and scores by turns.
final class MemberReplies implements MemberVisitor {

    private final boolean withScores;
    private final boolean inPairs;
    private final EncodedReplies.Builder items = new EncodedReplies.Builder();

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
        if (withScores && inPairs) {
            items.add(Reply.array(Reply.bulk(member), new Reply.Double(score)));
        } else {
            items.add(Reply.bulk(member));
            if (withScores) {
                items.add(new Reply.Double(score));
            }
        }
    }

    @Override
    public boolean needsScores() {
        return withScores;
    }

    Reply reply() {
        return new Reply.Array(items.end());
    }
}
