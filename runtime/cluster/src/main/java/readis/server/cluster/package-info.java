/// A node of a cluster, with its file.
package readis.server.cluster;
