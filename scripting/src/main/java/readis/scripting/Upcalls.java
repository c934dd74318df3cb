package readis.scripting;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/// The two upcall stubs from Lua's C code into Java: one for functions written in Java, one for the allocator.
///
/// A stub occupies compiled code and keeps its target reachable. So a server creates them once, and they dispatch to the
/// running interpreter. An interpreter that SCRIPT FLUSH discards can then be garbage collected.
///
/// Owned by the command thread.
final class Upcalls {

    /// An interpreter's callbacks from C. They must not throw.
    interface Callee {

        /// Calls the function written in Java that runs in the Lua thread `state`; returns how many results it has pushed.
        int call(long state);

        /// Resizes a block: an old size of 0 allocates, and a new size of 0 frees. Returns the address, or 0 if out of
        /// memory.
        long allocate(long block, long before, long after);
    }

    /// The stubs' target. It holds no reference to their arena, so the arena can be collected.
    private static final class Target {
        private Callee running;

        @SuppressWarnings("unused")
        private int call(long state) {
            return running.call(state);
        }

        @SuppressWarnings("unused")
        private long allocate(long context, long block, long before, long after) {
            return running.allocate(block, before, after);
        }
    }

    private final Target target = new Target();
    private final Arena arena = Arena.ofAuto();
    private final Stack.Scratch scratch;
    private final MemorySegment function = stub("call", ValueLayout.JAVA_INT, 1);
    private final MemorySegment allocator = stub("allocate", ValueLayout.JAVA_LONG, 4);

    /// @param memoryLimit the bytes that a script may allocate; 0 for no limit
    Upcalls(LongSupplier memoryLimit) {
        scratch = new Stack.Scratch(memoryLimit);
    }

    @SuppressWarnings("restricted")
    private MemorySegment stub(String method, ValueLayout result, int parameters) {
        MemoryLayout[] longs = new MemoryLayout[parameters];
        Arrays.fill(longs, ValueLayout.JAVA_LONG);
        FunctionDescriptor shape = FunctionDescriptor.of(result, longs);
        MethodType type = shape.toMethodType();
        try {
            return Linker.nativeLinker().upcallStub(MethodHandles.lookup().bind(target, method, type), shape, arena);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// A buffer for passing strings to and from C.
    Stack.Scratch scratch() {
        return scratch;
    }

    /// The address of a `lua_CFunction`.
    long function() {
        return function.address();
    }

    /// The address of a `lua_Alloc`.
    long allocator() {
        return allocator.address();
    }

    /// Routes both stubs to `callee` during `call`, which may run a nested interpreter.
    int leadingTo(Callee callee, IntSupplier call) {
        Callee before = target.running;
        target.running = callee;
        try {
            return call.getAsInt();
        } finally {
            target.running = before;
        }
    }
}
