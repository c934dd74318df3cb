package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import readis.build.NotOnWindows;
import readis.build.Processes;

class SignalsTest {

    /// Sends itself SIGHUP and SIGTERM. SIGINT is simulated, because a job in the background of a shell ignores it.
    static final class Child {

        static void main() throws IOException, InterruptedException {
            Semaphore wakeUps = new Semaphore(0);
            Signals signals = new Signals(wakeUps::release);
            signals.listen();
            new ProcessBuilder("sh", "-c", "kill -HUP $PPID").start().waitFor();
            new ProcessBuilder("sh", "-c", "kill -TERM $PPID").start().waitFor();
            wakeUps.acquire();
            System.out.println(signals.take());
            signals.receive(Signals.Kind.INT);
            System.out.println("one SIGINT is pending");
            signals.receive(Signals.Kind.INT);
            System.out.println("two are pending");
        }
    }

    /// In a child too, since a bug could halt the JVM.
    @Test
    @NotOnWindows("it sends signals")
    void aSignalIsQueuedButASecondSigintEndsTheProcess() throws IOException {
        assertThat(ChildJvm.run(ChildJvm.of(Child.class))).isEqualTo(new Processes.Exit(1, "TERM\none SIGINT is pending\n"));
    }

    @Test
    void aSignalIsPendingUntilItIsTaken() {
        Signals signals = new Signals(() -> { });
        assertThat(signals.isPending()).isFalse();

        signals.receive(Signals.Kind.TERM);

        assertThat(signals.isPending()).isTrue();
        assertThat(signals.take()).isEqualTo(Signals.Kind.TERM);
        assertThat(signals.isPending()).isFalse();
    }
}
