/// `readis check`: runs the stages in `docs/stages` against a Redis server written in any language.
///
/// Throughout this package, a `String` of bytes holds one byte per character (Latin-1), so that templates and regular
/// expressions work on binary data.
package readis.server.check;
