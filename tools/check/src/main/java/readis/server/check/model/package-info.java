/// What a server must reply to a sequence of requests and faults, by the book's listings and the statements of its tasks.
///
/// [Model] turns such a sequence into an ordinary transcript with expected replies, which the checker then runs like any
/// stage. Nothing here does I/O, and no reply is computed by Readis. Where correct servers may differ, the model leaves
/// the step out. Every subsequence is therefore a valid test too, as shrinking requires.
package readis.server.check.model;
