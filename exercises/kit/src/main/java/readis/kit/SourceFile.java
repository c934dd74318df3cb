package readis.kit;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// A Java source as the compiler's own parser sees it: which methods there are, and where each begins and ends.
///
/// @param text the whole file
record SourceFile(String text, List<Declared> methods) {

    /// A method or constructor with a body.
    ///
    /// @param path with the names of the classes around it: `Dict.Entry.Entry`
    /// @param begin its first character, annotations included and comment not
    /// @param body the opening brace
    /// @param end what follows the closing brace
    record Declared(String path, int begin, int body, int end) {
    }

    /// Parses `text`, ignoring syntax errors.
    static SourceFile parse(String text) {
        JavaFileObject file = new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreErrors) {
                return text;
            }
        };
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, _ -> { }, StudentFile.PARSER_OPTIONS, null, List.of(file));
        try {
            Reader reader = new Reader(Trees.instance(task).getSourcePositions());
            task.parse().forEach(unit -> reader.read(unit));
            return new SourceFile(text, List.copyOf(reader.methods));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static final class Reader extends TreeScanner<Void, String> {
        private final SourcePositions positions;
        private final List<Declared> methods = new ArrayList<>();
        private CompilationUnitTree unit;

        Reader(SourcePositions positions) {
            this.positions = positions;
        }

        void read(CompilationUnitTree file) {
            unit = file;
            scan(file, "");
        }

        @Override
        public Void visitClass(ClassTree type, String around) {
            return super.visitClass(type, around + type.getSimpleName() + ".");
        }

        @Override
        public Void visitMethod(MethodTree method, String around) {
            BlockTree body = method.getBody();
            if (body != null) {
                String own = around.substring(0, around.length() - 1);
                String name = method.getName().contentEquals("<init>") ? own.substring(own.lastIndexOf('.') + 1)
                        : method.getName().toString();
                methods.add(new Declared(around + name, position(positions.getStartPosition(unit, method)),
                        position(positions.getStartPosition(unit, body)), position(positions.getEndPosition(unit, body))));
            }
            return super.visitMethod(method, around);
        }

        private static int position(long position) {
            return Math.toIntExact(position);
        }
    }
}
