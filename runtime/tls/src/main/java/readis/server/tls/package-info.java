/// TLS on a server's links: wraps the sockets of the transport port in the JDK's `SSLEngine` (Redis: `tls.c`).
package readis.server.tls;
