/// Configuration. Each subsystem declares its settings as [readis.protocol.command.Directive]s. This package reads them
/// from `redis.conf`, YAML and the command line, implements CONFIG, and rewrites the file.
package readis.server.config;
