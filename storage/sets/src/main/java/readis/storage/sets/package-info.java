/// Sets: strings without an order, each at most once. SADD, SPOP, SINTER and their kin.
///
/// A [SetValue][readis.storage.sets.SetValue] is a set in one of three encodings, which nobody outside can tell apart (law
/// STO-31). [SetEncodings][readis.storage.sets.SetEncodings] adds the members and knows when a set must become another one;
/// the thresholds are settings of the server (law STO-32).
///
/// | class | encoding | one member costs | finding it takes |
/// |---|---|---|---|
/// | `NumberSet` | `intset` | 2, 4 or 8 bytes | halving |
/// | `PackedSet` | `listpack` | its length and 2 bytes | a look at each |
/// | `TableSet` | `hashtable` | about 28 bytes and its length | one look |
///
/// The first is made of an [Intset][readis.storage.sets.Intset], sorted numbers in one array (law STO-30), the second of a
/// [Listpack][readis.storage.listpack.Listpack], texts in one array, the third of a [Dict][readis.storage.Dict].
///
/// The commands, in reading order: `SetCommands` (SADD, SMOVE, SSCAN) work on the members of one set,
/// `SetAlgebraCommands` (SINTER, SUNIONSTORE, SINTERCARD) on several sets, by the algorithms of `SetAlgebra`.
/// `RandomMemberCommands` (SPOP, SRANDMEMBER) leave to chance whom they hit (`Popped`: many at once); chance is fair
/// (law STO-33), and is replayed as what it hit. [SetRoom][readis.storage.sets.SetRoom] gathers their rows.
///
/// Owned by the command thread. What is not here: sets with scores, which are a type of their own.
package readis.storage.sets;
