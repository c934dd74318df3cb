/// Connects the state machine of the module `replication` to sockets, files and clients.
package readis.server.replication;
