package readis.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Loads a submission, and behind it a fresh copy of the reference, so that no static state survives from the last one.
final class SubmissionLoader extends URLClassLoader {

    private final Reference reference;

    /// The reference's files. Each is found and read once, however many submissions are loaded.
    static final class Reference {

        private final URLClassLoader files;
        private final Map<String, Optional<Compiled>> classes = new ConcurrentHashMap<>();

        Reference(List<Path> classPath) {
            files = new URLClassLoader(urls(classPath), null);
        }

        private Optional<Compiled> find(String file) {
            return classes.computeIfAbsent(file, _ -> Optional.ofNullable(files.findResource(file))
                    .map(url -> new Compiled(Sources.bytes(url), origin(url, file))));
        }

        private static CodeSource origin(URL url, String file) {
            String entry = url.toString().substring(0, url.toString().length() - file.length());
            return new CodeSource(url(URI.create(entry.replaceFirst("^jar:(.*)!/$", "$1"))), (CodeSigner[]) null);
        }
    }

    private record Compiled(byte[] bytes, CodeSource origin) {
    }

    SubmissionLoader(List<Path> folders, Reference reference) {
        super(urls(folders), SubmissionLoader.class.getClassLoader());
        this.reference = reference;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        if (super.findResource(file) != null) {
            return super.findClass(name);
        }
        Compiled found = reference.find(file).orElseThrow(() -> new ClassNotFoundException(name));
        return defineClass(name, found.bytes(), 0, found.bytes().length, found.origin());
    }

    @Override
    public URL findResource(String name) {
        URL own = super.findResource(name);
        return own == null ? reference.files.findResource(name) : own;
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        List<URL> all = Collections.list(super.findResources(name));
        all.addAll(Collections.list(reference.files.findResources(name)));
        return Collections.enumeration(all);
    }

    private static URL[] urls(List<Path> entries) {
        return entries.stream().map(entry -> url(entry.toUri())).toArray(URL[]::new);
    }

    private static URL url(URI uri) {
        try {
            return uri.toURL();
        } catch (MalformedURLException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
