package readis.scripting;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import readis.protocol.Bytes;

/// Compiles source text (Lua: `lua_load`), and protects Lua's compiler from these hazards:
///
/// - Compiled code. Lua checks it neither here nor when it runs, and bad code can read and write any memory.
/// - Text of 2 GB and more. The compiler counts brackets and characters in 32 bits.
/// - Functions with many parameters and `...`, unless they have passed [VarargFunctions].
/// - The collector. The compiler does not always hold on to what it has just made. So nothing is collected while it
///   works, and it works on the whole text at once: no function of a script is called meanwhile.
final class Compiler {

    /// A compile error, with the compiler's message.
    static final class CompileException extends RuntimeException {
        private final transient Bytes text;

        CompileException(Bytes text) {
            super(text.toLatin1(), null, false, false);
            this.text = text;
        }
    }

    private static final byte COMPILED = 27;

    private final MemoryGuard guard;

    Compiler(MemoryGuard guard) {
        this.guard = guard;
    }

    /// Compiles `text` and pushes the function.
    ///
    /// @param name the chunk name for errors; its first character selects how it is shown
    /// @throws CompileException if the text does not compile
    void load(Stack stack, Bytes text, String name) {
        try (Arena moment = Arena.ofConfined()) {
            load(stack, copy(text, moment), text.length(), copy(Bytes.of(name), moment));
        }
    }

    /// Copies `text` to NUL-terminated native memory that lives as long as `arena`.
    static long copy(Bytes text, Arena arena) {
        MemorySegment copy = arena.allocate(text.length() + 1L);
        MemorySegment.copy(text.lend(), 0, copy, ValueLayout.JAVA_BYTE, 0, text.length());
        return copy.address();
    }

    /// The function `loadstring`: takes source text and an optional name, and pushes a function, or nil and an error
    /// message.
    int loadString(Stack stack) {
        Arguments.requireBytes(stack, 1, "loadstring");
        boolean hasName = stack.size() > 1 && stack.type(2) != LuaLibrary.NIL;
        if (hasName) {
            Arguments.requireBytes(stack, 2, "loadstring");
        }
        long name = stack.address(hasName ? 2 : 1);
        try {
            load(stack, stack.address(1), stack.length(1), name);
            return 1;
        } catch (CompileException broken) {
            stack.pushNil();
            stack.push(broken.text);
            return 2;
        }
    }

    private void load(Stack stack, long text, long length, long name) {
        if (length > Integer.MAX_VALUE) {
            throw new CompileException(Bytes.of("chunk is too long"));
        }
        if (length > 0 && Stack.MEMORY.get(ValueLayout.JAVA_BYTE, text) == COMPILED) {
            throw new CompileException(Bytes.ofLatin1(errorMessage(stack, name).replaceFirst("char\\(1\\)'$", "char(27)'")));
        }
        if (!compiles(stack, text, length, name)) {
            throw new CompileException(take(stack));
        }
        VarargFunctions.secure(LuaLibrary.toPointer(stack.state(), -1));
    }

    /// The error of a compiler without bytecode support, for which byte 27 is as invalid as byte 1.
    private String errorMessage(Stack stack, long name) {
        try (Arena moment = Arena.ofConfined()) {
            compiles(stack, copy(Bytes.of("\1"), moment), 1, name);
        }
        return take(stack).toLatin1();
    }

    private static Bytes take(Stack stack) {
        Bytes text = stack.toBytes(-1);
        stack.pop(1);
        return text;
    }

    private boolean compiles(Stack stack, long text, long length, long name) {
        guard.begin();
        guard.letCollect(false);
        boolean fine = LuaLibrary.load(stack.state(), text, length, name) == 0;
        guard.letCollect(true);
        guard.end();
        return fine;
    }
}
