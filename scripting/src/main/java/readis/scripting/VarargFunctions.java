package readis.scripting;

import static java.lang.foreign.MemoryLayout.PathElement.groupElement;
import static java.lang.foreign.MemoryLayout.paddingLayout;
import static java.lang.foreign.MemoryLayout.structLayout;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.MemoryLayout;

/// Prevents functions such as `function f(a, b, c, d, ...)` from writing past the end of the stack (CVE-2014-5461).
///
/// Lua checks the stack space before it adds the parameters that the caller omitted. It checks again only if the function
/// has an `arg` table, Lua 5.0's form of `...`. So every function with many parameters is given that table. This is a flag
/// in the compiled function that no Lua API sets, so it is written directly, at the offset defined by `lobject.h`.
final class VarargFunctions {

    /// The number of spare slots past the end of a stack.
    private static final int SPARE = 3;
    private static final int HAS_ARG = 1;
    private static final int NEEDS_ARG = 4;

    /// A function with its upvalues (`LClosure`).
    private static final MemoryLayout CLOSURE = structLayout(JAVA_LONG.withName("next"), paddingLayout(8),
            JAVA_LONG.withName("gclist"), JAVA_LONG.withName("env"), JAVA_LONG.withName("p"));

    /// What was compiled (`Proto`).
    private static final MemoryLayout PROTOTYPE = structLayout(JAVA_LONG.withName("next"), paddingLayout(8),
            JAVA_LONG.withName("k"), JAVA_LONG.withName("code"), JAVA_LONG.withName("p"), JAVA_LONG.withName("lineinfo"),
            JAVA_LONG.withName("locvars"), JAVA_LONG.withName("upvalues"), JAVA_LONG.withName("source"),
            JAVA_INT.withName("sizeupvalues"), JAVA_INT.withName("sizek"), JAVA_INT.withName("sizecode"),
            JAVA_INT.withName("sizelineinfo"), JAVA_INT.withName("sizep"), JAVA_INT.withName("sizelocvars"),
            JAVA_INT.withName("linedefined"), JAVA_INT.withName("lastlinedefined"), JAVA_LONG.withName("gclist"),
            JAVA_BYTE.withName("nups"), JAVA_BYTE.withName("numparams"), JAVA_BYTE.withName("is_vararg"),
            JAVA_BYTE.withName("maxstacksize"));

    private static final long COMPILED = offset(CLOSURE, "p");
    private static final long INNER = offset(PROTOTYPE, "p");
    private static final long INNER_COUNT = offset(PROTOTYPE, "sizep");
    private static final long PARAMETERS = offset(PROTOTYPE, "numparams");
    private static final long FLAGS = offset(PROTOTYPE, "is_vararg");

    private VarargFunctions() {
    }

    private static long offset(MemoryLayout layout, String field) {
        return layout.byteOffset(groupElement(field));
    }

    /// Sets the flag, where needed, on the function at address `function` and on its nested functions.
    static void secure(long function) {
        securePrototype(Stack.MEMORY.get(JAVA_LONG, function + COMPILED));
    }

    private static void securePrototype(long prototype) {
        int flags = Stack.MEMORY.get(JAVA_BYTE, prototype + FLAGS);
        if ((flags & HAS_ARG) != 0 && (Stack.MEMORY.get(JAVA_BYTE, prototype + PARAMETERS) & 0xFF) > SPARE) {
            Stack.MEMORY.set(JAVA_BYTE, prototype + FLAGS, (byte) (flags | NEEDS_ARG));
        }
        long inner = Stack.MEMORY.get(JAVA_LONG, prototype + INNER);
        for (int i = Stack.MEMORY.get(JAVA_INT, prototype + INNER_COUNT) - 1; i >= 0; i--) {
            securePrototype(Stack.MEMORY.get(JAVA_LONG, inner + i * JAVA_LONG.byteSize()));
        }
    }
}
