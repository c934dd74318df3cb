/// Loadable modules. [readis.server.modules.Modules] loads and unloads them, [readis.server.modules.ModuleJar] finds them,
/// and [readis.server.modules.LoadedModule] tracks what each has registered, for unloading. The module API is defined in
/// `readis.storage.modules`.
package readis.server.modules;
