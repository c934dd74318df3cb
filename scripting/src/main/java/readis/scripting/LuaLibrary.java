package readis.scripting;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// The functions of Lua's C library (`lua.h`, `lauxlib.h`), under their own names without the prefix.
///
/// The library is Lua 5.1, which Redis embeds too; luajava brings it compiled. We call it by Java's own way to C, since
/// luajava's goes through strings in modified UTF-8, and a script's strings may hold any byte. Pointers are `long`s.
///
/// A C function that fails leaves by `longjmp`, and must not do so across a Java method. So outside a [#pcall] only those
/// are called here that cannot fail but for want of memory.
final class LuaLibrary {

    static final int NIL = 0;
    static final int BOOLEAN = 1;
    static final int LIGHT_USERDATA = 2;
    static final int NUMBER = 3;
    static final int STRING = 4;
    static final int TABLE = 5;
    static final int FUNCTION = 6;

    static final int REGISTRY = -10000;
    static final int GLOBALS = -10002;
    static final int FIRST_UPVALUE = GLOBALS - 1;

    static final int COLLECT_STOP = 0;
    static final int COLLECT_RESTART = 1;
    static final int COLLECT_ALL = 2;
    static final int COUNT = 3;
    static final int COUNT_REST = 4;
    static final int COLLECT_STEP = 5;
    static final int COLLECT_SPEED = 7;

    static final int ALL_RESULTS = -1;

    static final int ON_RETURN = 1 << 1;
    static final int ON_COUNT = 1 << 3;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final SymbolLookup LIBRARY = LuaSymbols.load();

    /// How nearly all functions are called: with four registers, of which they read as many as they have parameters. Java
    /// makes code for each shape of call, which takes longer than all that a first script does.
    static final FunctionDescriptor WORDS =
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private static final MethodHandle NEW_STATE = function("luaL_newstate", WORDS);
    private static final MethodHandle CLOSE = function("lua_close", WORDS);
    private static final MethodHandle OPEN_LIBRARIES = function("luaL_openlibs", WORDS);
    private static final MethodHandle TOP = function("lua_gettop", WORDS);
    private static final MethodHandle SET_TOP = function("lua_settop", WORDS);
    private static final MethodHandle CHECK_STACK = function("lua_checkstack", WORDS);
    private static final MethodHandle PUSH_VALUE = function("lua_pushvalue", WORDS);
    private static final MethodHandle INSERT = function("lua_insert", WORDS);
    private static final MethodHandle REPLACE = function("lua_replace", WORDS);
    private static final MethodHandle TYPE = function("lua_type", WORDS);
    private static final MethodHandle TO_BOOLEAN = function("lua_toboolean", WORDS);
    private static final MethodHandle TO_STRING = function("lua_tolstring", WORDS);
    private static final MethodHandle TO_POINTER = function("lua_topointer", WORDS);
    private static final MethodHandle PUSH_NIL = function("lua_pushnil", WORDS);
    private static final MethodHandle PUSH_BOOLEAN = function("lua_pushboolean", WORDS);
    private static final MethodHandle PUSH_POINTER = function("lua_pushlightuserdata", WORDS);
    private static final MethodHandle PUSH_STRING = function("lua_pushlstring", WORDS);
    private static final MethodHandle PUSH_FUNCTION = function("lua_pushcclosure", WORDS);
    private static final MethodHandle NEW_TABLE = function("lua_createtable", WORDS);
    private static final MethodHandle RAW_GET = function("lua_rawget", WORDS);
    private static final MethodHandle RAW_SET = function("lua_rawset", WORDS);
    private static final MethodHandle RAW_GET_AT = function("lua_rawgeti", WORDS);
    private static final MethodHandle RAW_SET_AT = function("lua_rawseti", WORDS);
    private static final MethodHandle SET_ENVIRONMENT = function("lua_setfenv", WORDS);
    private static final MethodHandle NEXT = function("lua_next", WORDS);
    private static final MethodHandle LENGTH = function("lua_objlen", WORDS);
    private static final MethodHandle LOAD = function("luaL_loadbuffer", WORDS);
    private static final MethodHandle CALL = function("lua_pcall", WORDS);
    private static final MethodHandle WHERE = function("luaL_where", WORDS);
    private static final MethodHandle CALL_AT = function("lua_getstack", WORDS);
    private static final MethodHandle CALL_INFO = function("lua_getinfo", WORDS);
    private static final MethodHandle REFER = function("luaL_ref", WORDS);
    private static final MethodHandle UNREFER = function("luaL_unref", WORDS);
    private static final MethodHandle HOOK = function("lua_gethook", WORDS);
    private static final MethodHandle SET_HOOK = function("lua_sethook", WORDS);
    private static final MethodHandle COLLECT = function("lua_gc", WORDS);
    private static final MethodHandle ALLOCATOR = function("lua_getallocf", WORDS);
    private static final MethodHandle ALLOCATE_BY = function("lua_setallocf", WORDS);
    private static final MethodHandle TO_NUMBER =
            function("lua_tonumber", FunctionDescriptor.of(JAVA_DOUBLE, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle PUSH_NUMBER =
            function("lua_pushnumber", FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_DOUBLE));
    private static final MethodHandle ANY = anyFunction();

    private LuaLibrary() {
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor shape) {
        return LINKER.downcallHandle(LIBRARY.find(name).orElseThrow(), shape);
    }

    /// How a function is called whose address comes first.
    @SuppressWarnings("restricted")
    private static MethodHandle anyFunction() {
        return LINKER.downcallHandle(WORDS);
    }

    private static long call(MethodHandle function, long state, long second, long third, long fourth) {
        try {
            return (long) function.invokeExact(state, second, third, fourth);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static long call(MethodHandle function, long state, long second, long third) {
        return call(function, state, second, third, 0);
    }

    static long call(MethodHandle function, long state, long second) {
        return call(function, state, second, 0, 0);
    }

    static long call(MethodHandle function, long state) {
        return call(function, state, 0, 0, 0);
    }

    /// What a function has answered whose result is an `int`: the upper half of the register may hold anything.
    private static boolean isTrue(long result) {
        return (int) result != 0;
    }

    static long newState() {
        return call(NEW_STATE, 0);
    }

    static void close(long state) {
        call(CLOSE, state);
    }

    static void openLibraries(long state) {
        call(OPEN_LIBRARIES, state);
    }

    static int top(long state) {
        return (int) call(TOP, state);
    }

    static void setTop(long state, int index) {
        call(SET_TOP, state, index);
    }

    static void pop(long state, int count) {
        call(SET_TOP, state, -count - 1);
    }

    /// Whether there is, or could be made, room for so many more values.
    static boolean checkStack(long state, int count) {
        return isTrue(call(CHECK_STACK, state, count));
    }

    static void pushValue(long state, int index) {
        call(PUSH_VALUE, state, index);
    }

    /// Moves the value on top to `index`, and those from there on up by one.
    static void insert(long state, int index) {
        call(INSERT, state, index);
    }

    static void replace(long state, int index) {
        call(REPLACE, state, index);
    }

    static int type(long state, int index) {
        return (int) call(TYPE, state, index);
    }

    static boolean toBoolean(long state, int index) {
        return isTrue(call(TO_BOOLEAN, state, index));
    }

    static double toNumber(long state, int index) {
        try {
            return (double) TO_NUMBER.invokeExact(state, (long) index);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Where the bytes of a string stand; writes their number to the address `length`. A number becomes a string.
    static long toString(long state, int index, long length) {
        return call(TO_STRING, state, index, length);
    }

    /// Where the object at `index` stands in memory.
    static long toPointer(long state, int index) {
        return call(TO_POINTER, state, index);
    }

    static void pushNil(long state) {
        call(PUSH_NIL, state);
    }

    static void push(long state, double number) {
        try {
            PUSH_NUMBER.invokeExact(state, number);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static void push(long state, boolean value) {
        call(PUSH_BOOLEAN, state, value ? 1 : 0);
    }

    static void pushPointer(long state, long pointer) {
        call(PUSH_POINTER, state, pointer);
    }

    static void pushString(long state, long address, long length) {
        call(PUSH_STRING, state, address, length);
    }

    /// Makes a function of the C function at `address` and the topmost `upvalues` values.
    static void pushFunction(long state, long address, int upvalues) {
        call(PUSH_FUNCTION, state, address, upvalues);
    }

    static void newTable(long state, int items, int fields) {
        call(NEW_TABLE, state, items, fields);
    }

    static void rawGet(long state, int table) {
        call(RAW_GET, state, table);
    }

    static void rawSet(long state, int table) {
        call(RAW_SET, state, table);
    }

    static void rawGet(long state, int table, int key) {
        call(RAW_GET_AT, state, table, key);
    }

    static void rawSet(long state, int table, int key) {
        call(RAW_SET_AT, state, table, key);
    }

    /// Takes the table on top away and makes it the one in which the function at `index` finds its globals.
    static void setEnvironment(long state, int index) {
        call(SET_ENVIRONMENT, state, index);
    }

    /// Replaces the key on top by the next key and its value; false, and nothing in its place, at the end.
    static boolean next(long state, int table) {
        return isTrue(call(NEXT, state, table));
    }

    static long length(long state, int index) {
        return call(LENGTH, state, index);
    }

    /// Compiles; 0 when that went well.
    static int load(long state, long text, long length, long name) {
        return (int) call(LOAD, state, text, length, name);
    }

    /// Calls a function; 0 when that went well.
    static int pcall(long state, int arguments, int results, int handler) {
        return (int) call(CALL, state, arguments, results, handler);
    }

    /// Pushes the place in which the function at `level` is, such as `user_script:1: `.
    static void where(long state, int level) {
        call(WHERE, state, level);
    }

    /// Writes to the address `info`, a `lua_Debug`, what the string at `what` asks of the running function.
    static void describeCall(long state, long what, long info) {
        call(CALL_AT, state, 0, info);
        call(CALL_INFO, state, what, info);
    }

    /// Takes the value on top into the registry, and gives the number under which it stands there.
    static int refer(long state) {
        return (int) call(REFER, state, REGISTRY);
    }

    static void unrefer(long state, int reference) {
        call(UNREFER, state, REGISTRY, reference);
    }

    static long hook(long state) {
        return call(HOOK, state);
    }

    static void setHook(long state, long hook, int mask, int count) {
        call(SET_HOOK, state, hook, mask, count);
    }

    static int collect(long state, int what, int data) {
        return (int) call(COLLECT, state, what, data);
    }

    /// How many bytes there are, give or take 1024.
    static long usedMemory(long state) {
        return collect(state, COUNT, 0) * 1024L;
    }

    /// The function by which memory is had; writes its first argument to the address `context`.
    static long allocator(long state, long context) {
        return call(ALLOCATOR, state, context);
    }

    static void allocateBy(long state, long allocator, long context) {
        call(ALLOCATE_BY, state, allocator, context);
    }

    /// Calls an allocator.
    static long allocate(MemorySegment allocator, long context, long block, long before, long after) {
        try {
            return (long) ANY.invokeExact(allocator, context, block, before, after);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
