package readis.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/// The type of a [ClusterMessage], with its number on the wire.
enum MessageType {
    PING(0, "ping"),
    PONG(1, "pong"),
    /// A PING that asks the receiver to add the sender to its cluster.
    MEET(2, "meet"),
    FAIL(3, "fail"),
    PUBLISH(4, "publish"),
    /// A replica requests a vote.
    AUTH_REQUEST(5, "auth-req"),
    /// A master grants its vote.
    AUTH_ACK(6, "auth-ack"),
    UPDATE(7, "update"),
    /// A replica asks its master to pause writes for a manual failover.
    MFSTART(8, "mfstart"),
    /// A message between the instances of a module.
    MODULE(9, "module"),
    PUBLISH_SHARD(10, "publishshard");

    private final int number;
    private final String word;

    MessageType(int number, String word) {
        this.number = number;
        this.word = word;
    }

    static Optional<MessageType> of(long number) {
        return Stream.of(values()).filter(type -> type.number == number).findFirst();
    }

    int number() {
        return number;
    }

    /// The name in CLUSTER INFO.
    @Override
    public String toString() {
        return word;
    }
}
