/// Asynchronous master-replica replication: a replica loads a snapshot, then applies the stream of the master's writes.
///
/// [readis.replication.ReplicationNode] is the state machine. It does no I/O and reads no clock; the module
/// `runtime/replication` connects it to sockets and files. The README gives the reading order and the laws.
///
/// **The stream.**
///
///     stream       =  { command | transaction }
///     command      =  *<count>\r\n { $<length>\r\n <bytes> \r\n }       a RESP request
///     transaction  =  MULTI { command } EXEC                           several effects of one command
///
/// SELECT precedes a command whenever the database changes. Besides effects, the stream carries PUBLISH, PING (the master's
/// heartbeat) and REPLCONF GETACK (a request for an acknowledgement). Every byte counts towards the offset.
/// [readis.replication.Handshake] shows how a link is opened, and [readis.replication.SnapshotReceiver] how a snapshot is
/// framed.
package readis.replication;
