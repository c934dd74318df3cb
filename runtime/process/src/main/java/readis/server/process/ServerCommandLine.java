package readis.server.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.OperatingSystem;

/// The command line that starts another Readis process.
public final class ServerCommandLine {

    private static final String JAR = "readis-server.jar";
    /// Their options are among this JVM's arguments already, and an agent cannot be loaded twice.
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    /// These options open a port for JMX or a debugger, which this JVM holds already.
    private static final List<String> LISTENERS = List.of("-Dcom.sun.management.", "-agentlib:jdwp", "-Xrunjdwp");

    private ServerCommandLine() {
    }

    /// Returns `readis server` with this JVM's flags. Prefers `-jar`, because only then does the JVM read the manifest entry
    /// that enables native access for Lua.
    public static List<String> readis() {
        return with(List.of());
    }

    private static List<String> with(List<String> options) {
        List<String> command = new ArrayList<>();
        if (!OperatingSystem.IS_WINDOWS && VARIABLES.stream().anyMatch(System.getenv()::containsKey)) {
            command.add("env");
            VARIABLES.forEach(variable -> command.addAll(List.of("-u", variable)));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith(ParentProcess.OPTION))
                .filter(option -> LISTENERS.stream().noneMatch(option::startsWith)).forEach(command::add);
        String classPath = System.getProperty("java.class.path");
        boolean isProgram = classPath.endsWith(JAR) && !classPath.contains(File.pathSeparator);
        command.addAll(isProgram ? List.of("-jar", classPath) : List.of("-cp", classPath, "readis.server.Main"));
        command.add("server");
        return command;
    }

    /// Like [#readis], for a server that reports to its [ParentProcess].
    ///
    /// @param parent [ParentProcess#STAYS], [ParentProcess#GROUP] or [ParentProcess#LEAVES]
    public static List<String> reporting(String parent) {
        return with(List.of(ParentProcess.OPTION + parent));
    }
}
