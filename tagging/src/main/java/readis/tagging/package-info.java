/// Tags, an example of extending the server: one command invalidates every cached page that depends on a changed item.
///
/// **The tour, in reading order.** [Tagging][readis.tagging.Tagging] is a loadable module, written against
/// `readis.storage.modules` alone. `TagIndex` maps between a database's keys and tags, and `Bearers` holds the keys of one
/// tag. `TaggedKeys` observes the keyspace, so that tags follow their keys. `TaggedKeyCommands` (SETTAG, TAG, UNTAG, TAGS)
/// take a key, and `TagCommands` (TAGKEYS, TAGCOUNT, TAGINFO, TAGDEL, INVALIDATE) take a tag. `Invalidation` deletes keys,
/// here and on the other masters of a cluster.
///
/// **Threads and time.** Owned by the command thread. The module has no clock; the keyspace decides when a key has expired.
///
/// **What is not here.** How modules are found and loaded: `runtime/modules`. How tags get into files and to replicas:
/// `persistence` and `replication` do that for all modules.
package readis.tagging;
