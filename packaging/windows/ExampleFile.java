import module java.base;
import module jdk.compiler;

/// Decides whether the file of `example` needs more than the JDK, by compiling it with an empty class path. Nothing is
/// written or run. `./readis` also uses this class: it starts [#main], whose status is 0 if the JDK is enough.
final class ExampleFile {

    /// A program with one of these words may find a class or a resource by its name, which the compiler does not check.
    private static final Pattern LOOKUP =
            Pattern.compile("forName|findClass|ClassLoader|ServiceLoader|getResource|java\\.class\\.path");

    private ExampleFile() {
    }

    public static void main(String[] arguments) throws IOException {
        System.exit(needsLibraries(Path.of(arguments[0])) ? 1 : 0);
    }

    static boolean needsLibraries(Path file) throws IOException {
        JavaCompiler compiler = javax.tools.ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        List<CompilationUnitTree> sources = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(messages, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(Writer.nullWriter(), files, messages,
                    List.of("-proc:none", "--should-stop=ifError=FLOW"), null, files.getJavaFileObjects(file));
            task.addTaskListener(new TaskListener() {
                @Override
                public void finished(TaskEvent event) {
                    if (event.getKind() == TaskEvent.Kind.PARSE) {
                        sources.add(event.getCompilationUnit());
                    }
                }
            });
            CompilationUnitTree main = task.parse().iterator().next();
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of());
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(sourceRoot(file, main)));
            task.analyze();
            for (CompilationUnitTree source : sources) {
                if (LOOKUP.matcher(source.getSourceFile().getCharContent(true)).find()) {
                    return true;
                }
            }
            boolean isAlone = sources.size() == 1 && main.getPackage() == null && main.getImports().stream()
                    .allMatch(line -> line.getQualifiedIdentifier().toString().startsWith("java."));
            // Such a file can name a library's class only with its package, so its other errors are its own.
            return messages.getDiagnostics().stream().filter(message -> message.getKind() == Diagnostic.Kind.ERROR)
                    .anyMatch(error -> !isAlone || error.getMessage(Locale.ROOT).contains("package"));
        }
    }

    /// The folder in which `java` looks for further source files: one level up for each part of the package's name.
    private static Path sourceRoot(Path file, CompilationUnitTree source) {
        int depth = source.getPackage() == null ? 0 : source.getPackageName().toString().split("\\.", -1).length;
        return file.toAbsolutePath().resolve("../".repeat(depth + 1)).normalize();
    }
}
