/// How do several applications share one server? Namespaces: databases with names and limits, to which users can belong.
///
/// **The tour, in reading order.** [Namespaces][readis.namespaces.Namespaces] is a module, written against
/// `readis.storage.modules` alone. A `Namespace` is a name for a numbered database, with `Limits`; `NamespaceTable` holds
/// all of them. `NamespaceGate` enforces isolation and limits before each command. `HomeRule` is the rule `namespace=shop`
/// of ACL SETUSER. `NamespaceObserver` applies default TTLs. `NamespaceCommands` has the commands for clients, and
/// `AdministrationCommands` those for administrators.
///
/// **Threads and time.** Owned by the command thread. Deadlines are counted from the server's time.
///
/// **What is not here.** Users and their other rules: `security`. How many databases there are: the setting `databases`.
package readis.namespaces;
