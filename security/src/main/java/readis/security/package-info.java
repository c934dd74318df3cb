/// Authentication and access control: users, passwords, and rules for commands, keys and channels.
///
/// Start with [User][readis.security.User] and `Selector`. The module's README has the reading order and the laws.
///
/// **ACL file format.** One line per user, with the rules of ACL SETUSER. ACL SAVE writes them in this order:
///
///     file      =  { "user" name { rule } "\n" }
///     rule      =  on|off  nopass  sanitize-payload|skip-sanitize-payload  { "#" sha256 }  selector  { "(" selector ")" }
///     selector  =  { ~keys | %R~keys | %W~keys }  &* | resetchannels { &channels }  +@all|-@all { +command | -command }
///
/// **Threads and time.** Owned by the command thread. The clock, randomness, client list and file access are injected.
///
/// **What is not here.** Which clients are connected: `runtime/clients`. The file itself: `runtime/persistence`. TLS.
package readis.security;
