/// Generates and runs scenarios on all data types, for the central laws of storage and expiration.
///
/// A scenario is a list of lines, so a shrunk failure reads as a transcript:
///
///     CONFIG SET set-max-intset-entries 2     a setting
///     SET k{1..30} x PX 5                     a command as typed in redis-cli; a range repeats it for each number
///     -- 6 ms pass --                         an event
package readis.storage.scenarios;
