package readis.server.modules;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/// Loads a jar's classes from memory, so the file can be replaced while the module is loaded. The next MODULE LOAD reads
/// the new file.
///
/// The server's classes take precedence. `ServiceLoader` sees only the jar's resources.
final class ModuleClassLoader extends ClassLoader {

    private final Map<String, byte[]> entries;

    private ModuleClassLoader(Path jar, Map<String, byte[]> entries) {
        super(jar.getFileName().toString(), ModuleClassLoader.class.getClassLoader());
        this.entries = entries;
    }

    /// @throws IOException if the file cannot be read or is not a jar
    static ModuleClassLoader of(Path jar) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                try (InputStream bytes = file.getInputStream(entry)) {
                    entries.put(entry.getName(), bytes.readAllBytes());
                }
            }
        }
        return new ModuleClassLoader(jar, entries);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = entries.get(name.replace('.', '/') + ".class");
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    protected URL findResource(String name) {
        byte[] bytes = entries.get(name);
        return bytes == null ? null : address(name, bytes);
    }

    @Override
    public Enumeration<URL> getResources(String name) {
        URL own = findResource(name);
        return Collections.enumeration(own == null ? List.of() : List.of(own));
    }

    private static URL address(String name, byte[] bytes) {
        try {
            return URL.of(new URI("module", "/" + name, null), new URLStreamHandler() {
                @Override
                protected URLConnection openConnection(URL address) {
                    return new InMemory(address, bytes);
                }
            });
        } catch (java.net.URISyntaxException | java.net.MalformedURLException impossible) {
            throw new IllegalArgumentException(impossible);
        }
    }

    /// Reads an entry.
    private static final class InMemory extends URLConnection {

        private final byte[] bytes;

        InMemory(URL address, byte[] bytes) {
            super(address);
            this.bytes = bytes;
        }

        @Override
        public void connect() {
            connected = true;
        }

        @Override
        public InputStream getInputStream() {
            return new ByteArrayInputStream(bytes);
        }
    }
}
