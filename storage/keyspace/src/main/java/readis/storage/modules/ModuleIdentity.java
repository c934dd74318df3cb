package readis.storage.modules;

/// A module's name and versions (Redis: `RedisModule_Init`).
///
/// @param name in MODULE LIST, and for MODULE UNLOAD; its settings are called `name.setting`, its sections of INFO
///     `name_section`
/// @param version the module's own version number
/// @param apiVersion [LoadableModule#API_VERSION], which the compiler copies into the module, so the server knows which
///     API version it was built against
public record ModuleIdentity(String name, int version, int apiVersion) {
}
