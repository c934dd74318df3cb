/// Joins the module `persistence` to the server: its files are read at the start, written from then on, and writes are
/// refused when they could not be kept.
package readis.server.persistence;
