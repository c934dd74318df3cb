/// Case tables: every combination of a command's arguments on every kind of key, compared with Redis.
///
/// A table is the file `src/test/resources/cases.txt` of a data type:
///
///     let index = {-3|-1|0|2|x}
///     state missing =
///     state short = RPUSH a x y
///     on missing short
///     LINDEX a $index                  => 5f0c21aa
///     LPOP a {|0|1|9}                  => 0b7e44d1
///
/// | line | meaning |
/// |---|---|
/// | `let NAME = TEXT` | `$NAME` stands for the text |
/// | `state NAME = COMMANDS` | a key state: commands, separated by `;`, that set up `a`, `b` and `c`. Each key gets a TTL |
/// | `on NAMES` | the following rows run on each of these states |
/// | `observe COMMANDS` | these run after each case of the following rows |
/// | `config NAME VALUE ...` | settings for the following rows |
/// | `ignore REGEX` | text that the following rows do not compare, because of a documented difference |
/// | `oracle VERSION` | the following rows are compared with this Redis instead of 7.2 |
/// | anything else | a row: a command in which `{x|y|}` stands for each alternative, then a checksum |
///
/// Words are quoted as in redis-cli, and `x^65` is 65 times `x`. A command that starts with `~` has a reply in no particular
/// order. In other rows, every prefix of the longest command is a case too, to find missing checks for truncated options.
///
/// A case compares the reply in RESP2 or RESP3, the keyspace events and misses, the dirty counter, and the content, encoding
/// and TTL of `a` and `b`. The checksum records all that for Redis, so the quick tests need no Redis. With `-Pci` both
/// servers run each case, and a failure shows the cases that differ. To record a new or changed row:
///
///     ./readis test storage/lists ListCasesTest -Pci -Dregenerate=true
package readis.storage.cases;
