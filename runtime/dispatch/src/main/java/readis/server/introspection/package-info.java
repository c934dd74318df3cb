/// COMMAND: introspection, derived entirely from the command table.
package readis.server.introspection;
