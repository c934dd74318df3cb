import module java.base;
import java.lang.classfile.Attributes;

/// Reduces a class file to its ABI (application binary interface): what the compilation of another class can depend on.
///
/// It names what to drop, so an attribute that it does not know is kept. Even a private field counts, because it hides an
/// inherited one. The class-file API needs a new JDK, so the root `pom.xml` compiles this folder separately.
public final class Abi implements UnaryOperator<byte[]> {

    /// The old constant pool also has the constants of the method bodies.
    private static final ClassFile CLASS_FILE = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

    /// Returns nothing for a local or anonymous class, and all of `content` if that is no class file.
    @Override
    public byte[] apply(byte[] content) {
        try {
            ClassModel model = CLASS_FILE.parse(content);
            return model.findAttribute(Attributes.enclosingMethod()).isPresent() ? new byte[0]
                    : CLASS_FILE.transformClass(model, (builder, element) -> copy(model, element, builder));
        } catch (IllegalArgumentException damaged) {
            return content;
        }
    }

    private static void copy(ClassModel model, ClassElement element, ClassBuilder builder) {
        switch (element) {
            case FieldModel field when field.flags().has(AccessFlag.SYNTHETIC) -> { }
            case MethodModel method when method.flags().has(AccessFlag.SYNTHETIC) -> { }
            // An `assert` in any method adds a static initializer.
            case MethodModel method when method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME) -> { }
            case MethodModel method when !hasNamesOnlyInBody(method) ->
                    builder.transformMethod(method, MethodTransform.dropping(CodeModel.class::isInstance));
            // These two also list classes that only a body declares or uses. Each member class has its own entry.
            case NestMembersAttribute _ -> { }
            case InnerClassesAttribute nested -> nested.classes().stream()
                    .filter(entry -> entry.innerClass().equals(model.thisClass()))
                    .forEach(entry -> builder.with(InnerClassesAttribute.of(entry)));
            default -> builder.with(element);
        }
    }

    /// Without `-parameters`, javac takes the names of a method's parameters from its local variables.
    private static boolean hasNamesOnlyInBody(MethodModel method) {
        return method.methodTypeSymbol().parameterCount() > 0
                && method.findAttribute(Attributes.methodParameters()).isEmpty();
    }
}
