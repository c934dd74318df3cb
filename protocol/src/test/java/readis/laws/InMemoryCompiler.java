package readis.laws;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Compiles source texts against the class path of the running tests, without writing a file.
final class InMemoryCompiler extends ForwardingJavaFileManager<JavaFileManager> {

    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    /// Shared, so that the jars of the class path are opened once.
    private static final JavaFileManager CLASS_PATH = JAVAC.getStandardFileManager(null, null, null);

    private final Map<String, byte[]> classes = new HashMap<>();

    private InMemoryCompiler() {
        super(CLASS_PATH);
    }

    /// Returns the class files by binary name.
    static synchronized Map<String, byte[]> compile(Map<Path, String> sources) {
        InMemoryCompiler output = new InMemoryCompiler();
        StringWriter errors = new StringWriter();
        List<JavaFileObject> files = sources.entrySet().stream()
                .map(source -> SimpleJavaFileObject.forSource(source.getKey().toUri(), source.getValue())).toList();
        boolean compiles = JAVAC.getTask(errors, output, null, List.of("-proc:none", "-parameters"), null, files).call();
        assertThat(compiles).withFailMessage("the edit does not compile:%n%s%s", errors, PlantedBug.ADAPT).isTrue();
        return output.classes;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject source) {
        return new SimpleJavaFileObject(URI.create("memory:/" + name), kind) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        classes.put(name, toByteArray());
                    }
                };
            }
        };
    }
}
