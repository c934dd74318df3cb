package readis.scripting;

/// Java replacements for the functions of Lua's base library whose C versions crash the process on bad arguments.
final class BaseLibrary {

    /// Lua's limit on the stack slots of a function.
    private static final int MAX_STACK_SLOTS = 8000;

    private BaseLibrary() {
    }

    /// The function `unpack`. In C its 32-bit count overflows above 2^31 values, and it writes past the end of the stack.
    static int unpack(Stack stack) {
        if (!stack.isTable(1)) {
            throw Arguments.wrongType(stack, 1, "unpack", "table");
        }
        int first = Arguments.integer(stack, 2, "unpack", 1);
        int last = Arguments.integer(stack, 3, "unpack", (int) stack.length(1));
        if (first > last) {
            return 0;
        }
        long count = (long) last - first + 1;
        if (count > MAX_STACK_SLOTS || !stack.reserve((int) count)) {
            throw LuaError.placed("too many results to unpack");
        }
        for (int i = 0; i < count; i++) {
            stack.pushItem(1, first + i);
        }
        return (int) count;
    }
}
