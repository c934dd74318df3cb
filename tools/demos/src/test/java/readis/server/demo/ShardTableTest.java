package readis.server.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

class ShardTableTest {

    private static Reply node(int port, String health) {
        return Reply.array(Reply.bulk("id"), Reply.bulk("x"), Reply.bulk("port"), Reply.integer(port), Reply.bulk("health"),
                Reply.bulk(health));
    }

    private static Reply shard(Reply... nodes) {
        return Reply.array(Reply.bulk("slots"), Reply.array(), Reply.bulk("nodes"), Reply.array(nodes));
    }

    private static Reply range(int first, int last, int master) {
        return Reply.array(Reply.integer(first), Reply.integer(last),
                Reply.array(Reply.bulk("127.0.0.1"), Reply.integer(master), Reply.bulk("x")));
    }

    /// The old master of the first shard is down, and that of the second one too, but only for a moment. The replica of the
    /// third one is behind. Node 7005 has just come.
    @Test
    void usage() {
        Reply slots = Reply.array(range(8192, 16000, 7001), range(0, 8191, 7002), range(16001, 16383, 7006));
        Reply shards = Reply.array(shard(node(7005, "online")), shard(node(7000, "fail"), node(7002, "online")),
                shard(node(7001, "online"), node(7003, "loading")), shard(node(7004, "online"), node(7006, "online")));
        assertThat(ShardTable.of(slots, shards, Set.of(7006), Map.of(7003, 42L, 7004, 14L)).lines()).isEqualTo(List.of(
                "slots          master         replicas",
                "0-8191         7002           7000 (down)",
                "8192-16000     7001           7003 (42 bytes behind)",
                "16001-16383    7006 (down)    7004",
                "none           7005"));
    }

    /// What is left after slots have been moved here and there.
    @Test
    void manyRangesStayOneLine() {
        Reply slots = Reply.array(range(0, 35, 7000), range(200, 200, 7000), range(300, 309, 7000), range(500, 501, 7000),
                range(600, 601, 7000), range(602, 16383, 7001));
        Reply shards = Reply.array(shard(node(7000, "online"), node(7002, "online")), shard(node(7001, "online")));
        assertThat(ShardTable.of(slots, shards, Set.of(), Map.of()).lines()).isEqualTo(List.of(
                "slots                       master         replicas",
                "0-35 200 300-309 and 2 more 7000           7002",
                "602-16383                   7001"));
    }
}
