/// DEBUG, for test suites: off, unless `enable-debug-command` allows it.
package readis.server.debug;
