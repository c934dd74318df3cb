package readis.server.check;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;

/// Stops programs that detach themselves, as `redis-server --daemonize yes` does. They leave both the process group and the
/// process tree of their [ChildProcess]. Linux can reparent such orphans to the checker instead of init.
final class Daemons {

    private static final int PR_SET_CHILD_SUBREAPER = 36;

    /// Children that this process inherited from the shell that it replaced, such as the `tee` in `> >(tee log)`.
    private final List<ProcessHandle> inherited = ProcessHandle.current().descendants().toList();

    private Daemons() {
    }

    /// Makes this process the parent of its orphaned descendants, on systems that have `prctl`.
    @SuppressWarnings("restricted")
    static Daemons adopt() {
        Linker linker = Linker.nativeLinker();
        FunctionDescriptor signature = FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG);
        linker.defaultLookup().find("prctl").ifPresent(address ->
                becomeSubreaper(linker.downcallHandle(address, signature, Linker.Option.firstVariadicArg(1))));
        return new Daemons();
    }

    private static void becomeSubreaper(MethodHandle prctl) {
        Zombies.enableReaping();
        try {
            prctl.invokeExact(PR_SET_CHILD_SUBREAPER, 1L);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    void kill() {
        ChildProcess.kill(ProcessHandle.current().children()
                .filter(child -> !inherited.contains(child) && child.info().command().isPresent())
                .flatMap(child -> Stream.concat(Stream.of(child), child.descendants())).toList());
        Zombies.reap();
    }
}
