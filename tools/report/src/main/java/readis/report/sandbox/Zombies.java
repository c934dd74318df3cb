package readis.report.sandbox;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reaps the processes that [Daemons] has adopted, such as the checker's watchdogs. A process that has ended counts
/// towards the process limit until its parent waits for it, and the JDK waits only for those that it has started.
///
/// The state is static because children belong to the whole process, whichever job has started them.
public final class Zombies {

    private static final int WNOHANG = 1;
    private static final int NO_SUCH_CHILD = -1;

    /// Left to the JDK, which would report the exit status 0 for a process that was reaped here.
    private static final List<Process> started = new ArrayList<>();
    private static volatile Optional<MethodHandle> waitpid = Optional.empty();

    private Zombies() {
    }

    /// Until this is called, orphans go to init and nothing is reaped here.
    @SuppressWarnings("restricted")
    static void enableReaping() {
        Linker linker = Linker.nativeLinker();
        FunctionDescriptor signature =
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        waitpid = linker.defaultLookup().find("waitpid").map(address -> linker.downcallHandle(address, signature));
    }

    /// Starts a process whose exit status is safe from [#reap].
    static synchronized Process start(ProcessBuilder builder, Sandbox sandbox) throws IOException {
        started.removeIf(process -> !process.isAlive());
        started.add(sandbox.launch(builder));
        return started.getLast();
    }

    /// Reaps the adopted processes that have already ended.
    public static synchronized void reap() {
        if (waitpid.isPresent()) {
            adopted().forEach(child -> tryWait(child.pid()));
        }
    }

    /// The children that no [Sandbox] has started.
    static synchronized List<ProcessHandle> adopted() {
        List<Long> spared = spared();
        return ProcessHandle.current().children().filter(child -> !spared.contains(child.pid())).toList();
    }

    /// Reaps a member of a process group that is being killed, and returns whether the group is gone. The JDK reaps the
    /// leader first. It goes by the ID, which another job's process may have been given since.
    public static synchronized boolean tryReapGroup(long id) {
        return !spared().contains(id) && tryWait(-id) == NO_SUCH_CHILD;
    }

    static synchronized List<Long> spared() {
        return started.stream().filter(Process::isAlive).map(Process::pid).toList();
    }

    /// @param pid a process, or the negated ID of a group
    private static int tryWait(long pid) {
        try {
            return waitpid.isEmpty() ? NO_SUCH_CHILD
                    : (int) waitpid.get().invokeExact((int) pid, MemorySegment.NULL, WNOHANG);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
