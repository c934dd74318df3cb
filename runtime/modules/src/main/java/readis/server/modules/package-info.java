/// Modules from jars: [readis.server.modules.Modules] loads and unloads them, [readis.server.modules.ModuleJar] finds them,
/// a [readis.server.modules.LoadedModule] remembers all that one has brought, so that it can go again. What a module is
/// stands in [readis.storage.modules].
package readis.server.modules;
