package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParentProcessTest {

    static final class Child {

        static void main() {
            System.out.printf("%s %s %s%n", ParentProcess.leaves(), ParentProcess.isGroup(),
                    ParentProcess.groupFile().orElseThrow());
            ParentProcess.reportFailedShutdown(Path.of("data"));
            ParentProcess.reportReady(7000);
            System.out.println("later output");
            System.err.println("later error");
        }
    }

    @Test
    void withoutAParentNothingIsReported() throws IOException {
        assertThat(output()).containsExactly("false false nodes.yaml", "later output", "later error");
    }

    @Test
    void aGroupGoesOnReading() throws IOException {
        assertThat(output(ParentProcess.OPTION + ParentProcess.GROUP)).containsExactly("false true nodes.yaml",
                "readis: cannot save the data in data", "readis: ready on port 7000", "later output", "later error");
    }

    @Test
    void aParentThatLeavesGetsNothingAfterTheServerIsReady() throws IOException {
        assertThat(output(ParentProcess.OPTION + ParentProcess.LEAVES)).containsExactly("true false nodes.yaml",
                "readis: cannot save the data in data", "readis: ready on port 7000");
    }

    private static List<String> output(String... options) throws IOException {
        ProcessBuilder child = ChildJvm.of(Child.class, options).redirectErrorStream(true);
        child.environment().put(ParentProcess.GROUP_FILE, "nodes.yaml");
        return ChildJvm.run(child).output().lines().toList();
    }
}
