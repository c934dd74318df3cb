package readis.scripting;

import java.lang.foreign.SymbolLookup;
import party.iroiro.luajava.lua51.Lua51;

/// Finds the functions of the native Lua library.
///
/// Only the class loader that loaded a native library sees its symbols. Tests that load this package a second time
/// therefore share this one class, which is why it is public.
public final class LuaSymbols {

    private LuaSymbols() {
    }

    /// luajava unpacks and loads the library for this system when it creates its first state.
    public static SymbolLookup load() {
        new Lua51().close();
        return SymbolLookup.loaderLookup();
    }
}
