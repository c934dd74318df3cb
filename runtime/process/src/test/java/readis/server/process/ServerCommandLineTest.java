package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.build.NotOnWindows;

class ServerCommandLineTest {

    static final class Child {

        static void main() {
            System.setProperty("java.class.path", "lib/readis-server.jar");
            System.out.println(String.join(" ", ServerCommandLine.reporting(ParentProcess.GROUP)));
            System.setProperty("java.class.path", "module.jar:readis-server.jar");
            System.out.println(String.join(" ", ServerCommandLine.readis()));
        }
    }

    @Test
    void usage() {
        assertThat(ServerCommandLine.readis()).startsWith(ChildJvm.java())
                .endsWith("-cp", System.getProperty("java.class.path"), "readis.server.Main", "server");
    }

    @Test
    @NotOnWindows("it has no program env")
    void eachOptionIsPassedOnOnceExceptThoseForThisProcessAlone() throws IOException {
        ProcessBuilder child = ChildJvm.of(Child.class, "-Dkept=1", "-Dreadis.parent=stays", "-Dcom.sun.management.none=1");
        child.environment().put("JAVA_TOOL_OPTIONS", "-Dvariable=1");

        List<String> commands = ChildJvm.run(child).output().lines().toList();

        assertThat(commands).hasSize(2);
        assertThat(commands.getFirst()).startsWith("env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS ")
                .contains("java -Dreadis.parent=group ", "-Dvariable=1", "-Dkept=1").doesNotContain("stays", "management")
                .endsWith(" -jar lib/readis-server.jar server");
        assertThat(commands.getLast()).endsWith(" -cp module.jar:readis-server.jar readis.server.Main server");
    }
}
