/// How does a message find its listeners? Channels, patterns, shard channels, the news of the keyspace, and what clients
/// that keep copies of keys must hear.
///
/// **The tour, in reading order.** [PubSub][readis.pubsub.PubSub] is the room: who listens to what, and `publish`, which is
/// all there is to it. `Subject` names the three kinds of topics, `Listeners` knows who listens to a topic,
/// `Subscriptions` to what a client listens. `PubSubCommands` has the rows. `KeyspaceNotifications` turns events of the
/// keyspace into messages. [Tracking][readis.pubsub.Tracking] tells who has read a key that it has changed;
/// `TrackingState` is how a client wants to be told, `TrackingCommands` are the subcommands of CLIENT that say so.
///
/// **The laws** are stated in the module's README.
///
/// **Threads and time.** Owned by the command thread. Messages leave through a [readis.protocol.command.Post], at
/// once. What is kept for later is who has read which keys, up to `tracking-table-max-keys` of them, and what has changed by
/// prefix since the server was last idle. What waits for a slow listener waits in its
/// connection, and is limited there.
///
/// **What is not here.** Sockets, and the limit at which a slow listener is cut: module `runtime/network` (law SRV-9).
/// Which pattern matches what: [readis.protocol.Glob].
package readis.pubsub;
