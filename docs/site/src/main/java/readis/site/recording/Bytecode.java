package readis.site.recording;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.Location;
import com.sun.jdi.Method;
import com.sun.jdi.ReferenceType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Relates the instructions of an example's classes to their source.
///
/// @param classes the folder of the class files
/// @param sources of the test and the path, by the name of their class
record Bytecode(Path classes, Map<String, Statements> sources) {

    /// Where a line's own statement begins, if the line begins with the [end of a block][#endsBlock].
    Optional<Location> restOfLine(Location start) {
        if (!endsBlock(start) || text(start).equals("}")) {
            return Optional.empty();
        }
        Opcode first = beginsWith(start, Opcode.GOTO) ? Opcode.GOTO : Opcode.IINC;
        return Optional.ofNullable(start.method().locationOfCodeIndex(start.codeIndex() + first.sizeIfFixed()))
                .filter(rest -> rest.lineNumber() == start.lineNumber() && !linesOf(start.declaringType()).contains(rest));
    }

    /// javac's own classes, such as the table of a `switch`, have lines but are not in the source.
    static List<Location> linesOf(ReferenceType type) {
        try {
            return type.allLineLocations().stream().filter(line -> !line.method().isStaticInitializer()).toList();
        } catch (AbsentInformationException generated) {
            return List.of();
        }
    }

    private static String outerClass(Location location) {
        return location.declaringType().name().replaceFirst("\\$.*", "");
    }

    static boolean isIn(Lines lines, Location location) {
        return lines.contains(location.lineNumber()) && lines.className().equals(outerClass(location));
    }

    Statements source(Location location) {
        return sources.get(outerClass(location));
    }

    /// The jump at the end of a block has the line of its brace. In `} else if (...) {`, that condition does not run.
    /// The increment of a `for` counts as the end of its block too, so that its header shows the value that it compares.
    boolean endsBlock(Location location) {
        String line = text(location);
        return line.equals("}") || line.startsWith("}") && beginsWith(location, Opcode.GOTO)
                || line.startsWith("for (") && beginsWith(location, Opcode.IINC);
    }

    private String text(Location location) {
        return source(location).strippedLine(location.lineNumber());
    }

    private static boolean beginsWith(Location location, Opcode opcode) {
        return Byte.toUnsignedInt(location.method().bytecodes()[(int) location.codeIndex()]) == opcode.bytecode();
    }

    boolean hasSource(Location location) {
        return sources.containsKey(outerClass(location));
    }

    /// The names of the variables and fields that a method reads, by the instruction from which on the read is certain.
    /// A line alone does not show which operands of `&&` or `?:` are evaluated.
    Map<Location, Set<String>> reads(Method method) {
        CodeAttribute code = code(method);
        Map<Location, Set<String>> reads = new HashMap<>();
        int index = 0;
        int certainFrom = 0;
        for (CodeElement element : code) {
            Optional<String> name = nameRead(element, index, code);
            if (name.isPresent()) {
                reads.computeIfAbsent(method.locationOfCodeIndex(certainFrom), _ -> new HashSet<>()).add(name.get());
            }
            index += element instanceof Instruction instruction ? instruction.sizeInBytes() : 0;
            if (element instanceof LabelTarget || element instanceof LineNumber || element instanceof BranchInstruction
                    || element instanceof InvokeInstruction) {
                certainFrom = index;
            }
        }
        return reads;
    }

    private static Optional<String> nameRead(CodeElement element, int index, CodeAttribute code) {
        return switch (element) {
            case LoadInstruction load -> code.findAttribute(Attributes.localVariableTable()).stream()
                    .flatMap(table -> table.localVariables().stream()).filter(local -> local.slot() == load.slot())
                    .filter(local -> local.startPc() <= index && index < local.startPc() + local.length())
                    .map(local -> local.name().stringValue()).findFirst();
            case FieldInstruction field when field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC ->
                    Optional.of(field.name().stringValue());
            case Instruction other when other.opcode() == Opcode.ARRAYLENGTH -> Optional.of("length");
            default -> Optional.empty();
        };
    }

    private CodeAttribute code(Method method) {
        try {
            return ClassFile.of().parse(classes.resolve(method.declaringType().name().replace('.', '/') + ".class"))
                    .methods().stream().filter(found -> found.methodName().equalsString(method.name()))
                    .filter(found -> found.methodType().equalsString(method.signature())).findFirst()
                    .flatMap(found -> found.findAttribute(Attributes.code())).orElseThrow();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
