/// What can be added from outside? Tags: throw away a thousand cached pages by the one thing that has changed.
///
/// **The tour, in reading order.** [Tagging][readis.tagging.Tagging] is a module from a jar, written against
/// [readis.storage.modules] alone, as one of yours would be. `TagIndex` knows which key of a database bears which tags, and
/// `Bearers` the keys of one tag. `TaggedKeys` observes the keyspace, so that tags follow their keys. `TaggedKeyCommands`
/// (SETTAG, TAG, UNTAG, TAGS) begin with a key, `TagCommands` (TAGKEYS, TAGCOUNT, TAGINFO, TAGDEL, INVALIDATE) with a tag.
/// `Invalidation` deletes, here and at the other masters of a cluster.
///
/// **Threads and time.** Owned by the command thread. There is no clock: a key that has expired is one that the keyspace
/// says has expired.
///
/// **What is not here.** How modules are found and loaded: `server`. How tags get into files and to replicas: `persistence`
/// and `replication` do that for all modules.
package readis.tagging;
