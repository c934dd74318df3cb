/// Redis Cluster: sharding by hash slot, redirection, slot migration, gossip, failure detection and elections. The module's
/// README shows its parts and states its laws. [Cluster][readis.cluster.Cluster] is the entry point.
///
/// **The bus format.** Numbers are big-endian, strings are padded with NUL bytes, and slot 0 is the lowest bit of the
/// bitmap's first byte.
///
/// | at | bytes | header |
/// |---|---|---|
/// | 0 | 4, 4 | `RCmb`; the length of the whole message |
/// | 8 | 2, 2, 2, 2 | version (1), client port, type, number of gossip entries |
/// | 16 | 8, 8, 8 | current epoch, config epoch, replication offset |
/// | 40 | 40, 2048 | id of the sender; its slots, or those of its master |
/// | 2128 | 40, 46 | id of its master; the IP address that it announces |
/// | 2214 | 2, 30 | number of extensions; reserved |
/// | 2246 | 2, 2, 2 | TLS port, bus port, [flags][readis.cluster.NodeFlag] |
/// | 2252 | 1, 3 | 1 if the cluster is down; bits: paused, forced election, has extensions |
///
/// After the 2256 bytes of the header:
///
/// | type | content |
/// |---|---|
/// | 0 PING, 1 PONG, 2 MEET | gossip entries, then extensions |
/// | 3 FAIL | id 40 |
/// | 4 PUBLISH, 10 PUBLISHSHARD | lengths 4 and 4, channel, message |
/// | 5 AUTH_REQUEST, 6 AUTH_ACK, 8 MFSTART | nothing |
/// | 7 UPDATE | epoch 8, id 40, slots 2048 |
/// | 9 MODULE | number of the module 8, length 4, kind 1, message |
///
/// A gossip entry has 104 bytes: id 40, last ping 4, last pong 4 (both in Unix seconds), IP address 46, client port 2,
/// bus port 2, flags 2, TLS port 2, reserved 2. With `tls-cluster`, the plain-text port and the TLS port change places, here
/// and in the header.
///
/// An extension has its length (4, these bytes included, a multiple of 8), its kind (2) and 2 reserved bytes; then 0 host
/// name, 1 node name, 2 forgotten node (id 40, seconds 8) or 3 shard id (40).
///
/// **Threads and time.** Everything runs on the command thread. Time, randomness and messages are passed in.
package readis.cluster;
