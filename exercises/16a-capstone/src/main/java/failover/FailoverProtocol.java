package failover;

/// Your failure detector and election. Add any fields, methods and classes; only the constructor's signature is fixed.
public final class FailoverProtocol implements Failover {

    private final Host host;

    public FailoverProtocol(Host host) {
        this.host = host;
    }

    @Override
    public void tick() {
        throw new UnsupportedOperationException("16a task 1: A failed master is replaced");
    }

    @Override
    public void onPong(Node node) {
    }

    @Override
    public void onGossip(Node reporter, Node node, boolean isDown) {
    }

    @Override
    public void onFail(Node node) {
    }

    @Override
    public void onVoteRequest(Node candidate, long epoch, boolean isRequested) {
    }

    @Override
    public void onVote(Node voter, long epoch) {
    }
}
