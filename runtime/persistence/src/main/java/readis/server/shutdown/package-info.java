/// How the server ends: SHUTDOWN and signals save what is to be saved, and may be refused.
package readis.server.shutdown;
