/// Who may do what? Users with passwords, rules about commands, keys and channels, and the gates that ask them.
///
/// **The tour, in reading order.** [User][readis.security.User] has a name and `UserRules`: whether and how a client can
/// become this user, and one `Selector` or more. A selector joins three kinds of rules, `CommandRules`, `KeyRules` and
/// `ChannelRules`, and judges a request by the row of its command. [PermissionGates][readis.security.PermissionGates] ask it
/// on every way on which commands come, and `AccessLog` remembers what was refused. `Users` changes users and disconnects
/// clients that lose a right; `AclCommands` has the rows, `AclFileText` the form of the file.
/// [Security][readis.security.Security] joins them, and lets clients authenticate.
///
/// **The form of an ACL file.** One line for each user; the rules are those of ACL SETUSER, and ACL SAVE writes them in this
/// order:
///
///     file      =  { "user" name { rule } "\n" }
///     rule      =  on|off  nopass  sanitize-payload|skip-sanitize-payload  { "#" sha256 }  selector  { "(" selector ")" }
///     selector  =  { ~keys | %R~keys | %W~keys }  &* | resetchannels { &channels }  +@all|-@all { +command | -command }
///
/// **Threads and time.** Owned by the command thread. Time and random numbers come in from outside; so do the ways to the
/// clients and to the file.
///
/// **What is not here.** Which clients are connected, and the file itself: module `server`. TLS.
package readis.security;
