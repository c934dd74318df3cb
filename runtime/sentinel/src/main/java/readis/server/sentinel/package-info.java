/// Connects the `sentinel` module to the network, the configuration file and scripts.
package readis.server.sentinel;
