/// Replication's way to sockets and files: [readis.server.replication.ServerReplication] carries out what the state machine
/// of the module `replication` wants, and tells it what happens. [readis.server.replication.MasterConnection] is the socket
/// to a master; the sockets of replicas are those of clients.
package readis.server.replication;
