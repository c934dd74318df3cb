package readis.storage.modules;

/// What a module says of itself (Redis: `RedisModule_Init`).
///
/// @param name in MODULE LIST, and for MODULE UNLOAD; its settings are called `name.setting`, its sections of INFO
///     `name_section`
/// @param version of the module, as its author counts
/// @param apiVersion [LoadableModule#API_VERSION], which the compiler copies into the module: so the server sees by which
///     version of these interfaces the module was written
public record ModuleIdentity(String name, int version, int apiVersion) {
}
