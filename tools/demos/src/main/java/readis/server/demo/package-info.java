/// The interactive demos `./readis failover-demo` and `./readis cluster`.
package readis.server.demo;
