/// COMMAND: what the server tells about its commands, all of it derived from their rows.
package readis.server.introspection;
