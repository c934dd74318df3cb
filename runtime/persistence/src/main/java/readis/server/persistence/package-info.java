/// Connects the module `persistence` to the server: loads the files at startup, writes them from then on, and rejects
/// writes that could not be persisted.
package readis.server.persistence;
