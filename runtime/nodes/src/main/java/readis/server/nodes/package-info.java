/// Starts groups of local server processes: the nodes of a YAML file, a cluster, or a master with replicas and sentinels.
package readis.server.nodes;
