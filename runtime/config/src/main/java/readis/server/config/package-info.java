/// The settings: every subsystem declares its own as [readis.protocol.command.Directive]s, and here they are read from
/// `redis.conf`, YAML and the command line, shown and changed by CONFIG, and written back into the file.
package readis.server.config;
