/// A server that is a sentinel: it gives the module `sentinel` sockets, a file and scripts.
package readis.server.sentinel;
