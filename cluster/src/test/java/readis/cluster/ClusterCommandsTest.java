package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The CLUSTER subcommands on a node of [Topology#SMALL].
class ClusterCommandsTest {

    private final ScriptedNode node = new ScriptedNode("a", Topology.SMALL);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a | ADDSLOTS 9 2              | Slot 2 is already busy
            a | ADDSLOTS 9 9              | Slot 9 specified multiple times
            a | ADDSLOTS 16384            | Invalid or out of range slot
            a | ADDSLOTS -1               | Invalid or out of range slot
            a | DELSLOTS 0 9              | Slot 9 is already unassigned
            a | ADDSLOTSRANGE 9 8         | start slot number 9 is greater
            a | DELSLOTSRANGE 9 9 9 8     | Slot 9 is already unassigned
            a | DELSLOTSRANGE 0 1 2       | wrong number of arguments for 'cluster
            a | FLUSHSLOTS                | DB must be empty
            a | SETSLOT 2 MIGRATING @b    | I'm not the owner
            a | SETSLOT 0 IMPORTING @b    | I'm already the owner
            a | SETSLOT 0 MIGRATING @z    | I don't know about node @z
            a | SETSLOT 1 NODE @d         | Target node is not a master
            a | SETSLOT 0 NODE @b         | Can't assign hashslot 0
            a | SETSLOT 0 STABLE now      | Invalid CLUSTER SETSLOT action
            d | SETSLOT 0 STABLE          | Please use SETSLOT only with masters
            a | COUNTKEYSINSLOT 16384     | Invalid slot
            a | GETKEYSINSLOT 16384 1     | Invalid slot or number of keys
            a | GETKEYSINSLOT 0 -1        | Invalid slot or number of keys
            a | SET-CONFIG-EPOCH x        | value is not an integer
            a | SET-CONFIG-EPOCH -1       | Invalid config epoch
            a | SET-CONFIG-EPOCH 0        | The user can assign a config epoch only
            a | RESET                     | CLUSTER RESET can't be called
            d | RESET now                 | syntax error
            d | RESET SOFT now            | unknown subcommand or wrong number
            a | MEET z x                  | Invalid base port
            a | MEET z 0                  | Invalid node address
            a | MEET z 55536              | Invalid node address
            a | MEET invalid 1 2          | Invalid node address
            a | MEET z 1 2 3              | unknown subcommand or wrong number
            a | FORGET @a                 | I tried hard
            a | FORGET @z                 | Unknown node @z
            d | FORGET @a                 | Can't forget my master
            a | REPLICATE @a              | Can't replicate myself
            a | REPLICATE @d              | I can only replicate a master
            a | REPLICATE @b              | To set a master the node must be empty
            x | REPLICATE @b              | To set a master the node must be empty
            a | REPLICAS @d               | The specified node is not a master
            a | FAILOVER                  | You should send CLUSTER FAILOVER to a replica
            d | FAILOVER now              | syntax error
            d | FAILOVER FORCE now        | unknown subcommand or wrong number
            f | FAILOVER                  | Master is down or failed
            """)
    void anInvalidCallChangesNothing(String name, String call, String error) {
        ScriptedNode target = new ScriptedNode(name, Topology.SMALL.with("x master,fail - 0", "f slave x 0"));
        target.call("SET #0 1");
        List<String> before = Topology.durable(target.map);
        assertThat(target.call("CLUSTER " + call)).startsWith("ERR " + error);
        assertThat(Topology.durable(target.map)).isEqualTo(before);
    }

    @Test
    void aNewNodeSavesItselfAndTakesOnlyOneConfigEpoch() {
        ScriptedNode fresh = new ScriptedNode("");
        assertThat(fresh.file).contains("myself,master");
        assertThat(fresh.call("CLUSTER SAVECONFIG")).isEqualTo("OK");
        assertThat(fresh.call("CLUSTER BUMPEPOCH")).isEqualTo("BUMPED 1");
        assertThat(fresh.call("CLUSTER SET-CONFIG-EPOCH 5")).endsWith("already non-zero");
    }

    @Test
    void linksAreListedInBothDirectionsUntilAReset() {
        node.from("d").send(MessageType.PING);
        assertThat(node.call("CLUSTER LINKS")).contains("direction to node @d", "direction from node @d", "events r ");
        node.call("CLUSTER RESET");
        assertThat(node.links).isEmpty();
    }

    @Test
    void aShardKeepsItsSlotsAfterAFailover() {
        ScriptedNode other = new ScriptedNode("b", Topology.SMALL.with("a master,fail - 1 0-1"));
        other.from("d").asMaster().claiming(4, 0, 1).send(MessageType.PONG);
        assertThat(other.call("CLUSTER SHARDS")).startsWith("slots 0 1 nodes id @a").contains("health fail");
    }

    @Test
    void reportsUseTheAnnouncedEndpoint() {
        node.set("announce-hostname", "a.test").set("announce-ip", "nat").set("announce-port", 1)
                .set("announce-tls-port", 2);
        assertThat(node.call("CLUSTER SLOTS")).startsWith("0 1 nat 1 @a hostname a.test 2");
        assertThat(node.call("CLUSTER SHARDS")).contains("port 1 tls-port 2 ip nat endpoint nat hostname a.test");
        Stream.of("ip", "hostname", "human-nodename").forEach(name -> assertThatThrownBy(
                () -> node.set("announce-" + name, "two words")).isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void infoCountsMessages() {
        node.from("d").send(MessageType.PING);
        assertThat(node.call("CLUSTER INFO")).contains("ping_sent:4", "messages_sent:5", "ping_received:1");
    }

    @Test
    void loadedKeysOfForeignSlotsAreClaimedOrImported() {
        node.call("MSET #0 1 #2 1 bob 1");
        node.cluster.dataLoaded();
        assertThat(node.call("CLUSTER NODES")).contains("connected 0-1 8955 [2-<-@b]\n");
        assertThat(node.call("CLUSTER COUNTKEYSINSLOT " + node.call("CLUSTER KEYSLOT #0"))).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"z master - 1 16384", "z myself,master - 1", "z leader - 1", "Z master - 1",
            "z master - x", "z master - 1 [16384->-0000000000000000000000000000000000000000]"})
    void aCorruptFileIsRefusedWithItsLine(String line) {
        assertThatThrownBy(() -> new ScriptedNode("a", Topology.SMALL.with(line)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(line.charAt(0) + ":6379");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"b:7 | 0 | 7", "b:7@10007,,tls-port=0 | 7 | 0", "b:0@10007,,tls-port=7 | 0 | 7"})
    void withTlsClusterOnlyAnUnlabelledPortIsATlsPort(String address, int port, int tlsPort) {
        ClusterMap map = new ClusterMap();
        NodesReader.read(Topology.SMALL.file("a").replace("b:6379@16379", address), map, 0, true);
        assertThat(map.nodes()).extracting(ClusterNode::ports).contains(new Ports(port, tlsPort, 10_007));
    }

    @Test
    void filesOfOldAndTlsNodesAreRead() {
        ScriptedNode loaded = new ScriptedNode(Topology.SMALL.file("a").replace("b:6379@16379", "b:7")
                .replace("c:6379@16379", "c:1@2,c.test,tcp-port=3,nodename=third"));
        assertThat(loaded.file).contains("b:7@10007,,tls-port=0,", "c:3@2,c.test,tls-port=1,nodename=third,");
    }
}
