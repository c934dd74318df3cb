/// Starts the tool that the command line names.
package readis.server.tools;
