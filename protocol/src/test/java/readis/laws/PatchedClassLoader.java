package readis.laws;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

/// Loads the project's classes a second time, some of them from replacement bytes. Libraries and the seed are shared with
/// the parent. It also finds the tests of modules that are not on the class path, since the book names tests of all modules.
final class PatchedClassLoader extends URLClassLoader {

    private static final List<String> SHARED = List.of("readis.seed.", "readis.build.", "readis.failures.",
            "readis.scripting.LuaSymbols", Law.class.getName(), Rejects.class.getName());

    private final Map<String, byte[]> replacements;

    PatchedClassLoader(Map<String, byte[]> replacements) throws IOException {
        super(new URL[0], PatchedClassLoader.class.getClassLoader());
        this.replacements = replacements;
        for (Path folder : SourceTree.testClasses()) {
            addURL(folder.toUri().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("readis.") || SHARED.stream().anyMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] bytes = replacements.containsKey(name) ? replacements.get(name) : original(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    /// A replaced resource is known by its file name.
    @Override
    public InputStream getResourceAsStream(String name) {
        byte[] replacement = replacements.get(name.substring(name.lastIndexOf('/') + 1));
        return replacement == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(replacement);
    }

    /// Adds no copy of a resource that the parent has: JUnit warns about a second configuration, and the test fixtures that
    /// other modules register as services need classes that are not on the class path.
    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        return getParent().getResource(name) != null ? Collections.emptyEnumeration() : super.findResources(name);
    }

    private byte[] original(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream shared = getParent().getResourceAsStream(file);
                InputStream input = shared == null ? getResourceAsStream(file) : shared) {
            if (input == null) {
                throw new ClassNotFoundException(name);
            }
            return input.readAllBytes();
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }
}
