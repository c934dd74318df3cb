/// `./readis failover-demo` and `./readis cluster`: several servers to watch, and to kill.
package readis.server.demo;
