/// The I/O of a cluster node: bus sockets, MIGRATE's connections and `nodes.conf`.
package readis.server.cluster;
