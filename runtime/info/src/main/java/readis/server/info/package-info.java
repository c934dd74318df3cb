/// The server's own metrics, and INFO, which combines them with every subsystem's report.
package readis.server.info;
