package readis.cluster;

import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;

/// Decides whether this node serves a request, redirects it or refuses it (Redis: `getNodeByQuery`).
final class SlotRouter {

    /// The decision.
    ///
    /// @param slot of the request's keys; [RequestedSlot#NONE] if it has none
    /// @param error empty if this node serves the request
    /// @param node the target of a redirection
    record Route(int slot, Optional<RoutingError> error, Optional<ClusterNode> node) {

        static Route here(int slot) {
            return new Route(slot, Optional.empty(), Optional.empty());
        }

        static Route refused(int slot, RoutingError error) {
            return new Route(slot, Optional.of(error), Optional.empty());
        }

        static Route redirected(int slot, RoutingError error, ClusterNode node) {
            return new Route(slot, Optional.of(error), Optional.of(node));
        }
    }

    private final ClusterContext cluster;
    private final ClusterMap map;

    SlotRouter(ClusterContext cluster) {
        this.cluster = cluster;
        map = cluster.map();
    }

    /// Routes a request. EXEC is routed by the keys of all queued commands. If those are only shard channels, it is routed
    /// like one of those commands.
    Route route(Session session, Command command, Request request) {
        RequestedSlot keys = new RequestedSlot(cluster);
        if (command.fullName().equals("exec")) {
            cluster.host().forEachQueued(session, keys::add);
        } else {
            keys.add(command, request);
        }
        int slot = keys.number();
        if (slot == RequestedSlot.NONE) {
            return Route.here(slot);
        }
        Optional<ClusterNode> owner = map.owner(slot);
        if (owner.isEmpty()) {
            return Route.refused(slot, RoutingError.UNSERVED);
        }
        if (keys.isCrossSlot()) {
            return Route.refused(slot, RoutingError.CROSS_SLOT);
        }
        Optional<RoutingError> down = cluster.health().isUp() ? Optional.empty() : whileDown(keys);
        return down.isPresent() ? Route.refused(slot, down.get())
                : choose(owner.get(), ClusterClient.of(session), keys.commandIfOnlyChannels().orElse(command), keys);
    }

    private Optional<RoutingError> whileDown(RequestedSlot keys) {
        if (keys.hasChannel() && !cluster.settings().allowPubSubWhenDown().value()) {
            return Optional.of(RoutingError.DOWN);
        }
        if (keys.commandIfOnlyChannels().isEmpty() && !cluster.settings().allowReadsWhenDown().value()) {
            return Optional.of(RoutingError.DOWN);
        }
        return keys.isWrite() ? Optional.of(RoutingError.READ_ONLY) : Optional.empty();
    }

    /// Routes a request whose keys all belong to one slot, which `owner` owns.
    private Route choose(ClusterNode owner, ClusterClient client, Command command, RequestedSlot keys) {
        int slot = keys.number();
        boolean isMigrating = map.isMine(slot) && map.migratingTo(slot).isPresent();
        boolean isImporting = !isMigrating && map.importingFrom(slot).isPresent();
        if ((isMigrating || isImporting) && command.fullName().equals("migrate")) {
            return Route.here(slot);
        }
        if (isMigrating && keys.hasMissing()) {
            return keys.hasPresent() ? Route.refused(slot, RoutingError.TRY_AGAIN)
                    : Route.redirected(slot, RoutingError.ASK, map.migratingTo(slot).orElseThrow());
        }
        if (isImporting && (client.isAsking() || command.has(CommandFlag.ASKING))) {
            return keys.hasSeveral() && keys.hasMissing() ? Route.refused(slot, RoutingError.TRY_AGAIN) : Route.here(slot);
        }
        boolean isReplicaRead = (client.isReadOnly() || command.has(CommandFlag.PUBSUB)) && !keys.isWrite()
                && map.myself().isReplicaOf(owner);
        return map.isMine(slot) || isReplicaRead ? Route.here(slot) : Route.redirected(slot, RoutingError.MOVED, owner);
    }
}
