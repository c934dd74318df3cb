package readis.storage.modules;

import java.util.List;

/// What a node currently knows about its cluster.
///
/// @param myId this node's ID
/// @param otherMasters all masters except this node
/// @param nodeTimeout `cluster-node-timeout`, in ms
public record ClusterView(String myId, List<Master> otherMasters, long nodeTimeout) {

    /// Another master.
    ///
    /// @param address its IP address and client port
    /// @param isReachable whether there is a link to it, and it is flagged neither PFAIL nor FAIL
    public record Master(String id, String address, boolean hasSlots, boolean isReachable) {
    }
}
