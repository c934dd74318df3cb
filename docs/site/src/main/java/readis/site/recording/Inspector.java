package readis.site.recording;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.ArrayReference;
import com.sun.jdi.ByteValue;
import com.sun.jdi.CharValue;
import com.sun.jdi.ClassNotLoadedException;
import com.sun.jdi.ClassType;
import com.sun.jdi.Field;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.InvalidTypeException;
import com.sun.jdi.InvocationException;
import com.sun.jdi.LocalVariable;
import com.sun.jdi.LongValue;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.PrimitiveValue;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.StringReference;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.Value;
import com.sun.jdi.VoidValue;
import com.sun.jdi.request.EventRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Reads values from the example's suspended thread. In JDI, the example's `null` is a `null` too.
final class Inspector {

    private final ThreadReference thread;
    private final List<EventRequest> interfering;

    /// @param interfering the requests whose events would suspend the thread while it describes a value
    Inspector(ThreadReference thread, List<EventRequest> interfering) {
        this.thread = thread;
        this.interfering = interfering;
        // From now on, JDI keeps its own list of classes. Otherwise each call makes the example's JVM search them twice.
        thread.virtualMachine().allClasses();
    }

    /// The innermost first. They are valid until the next value is described.
    List<StackFrame> frames() {
        try {
            return thread.frames();
        } catch (IncompatibleThreadStateException running) {
            throw new IllegalStateException(running);
        }
    }

    /// The texts of these variables in the innermost frame, without those that are out of scope. A text may be empty.
    Map<String, String> variables(List<String> names) {
        Map<String, Value> values = new HashMap<>();
        names.forEach(name -> find(frames().getFirst(), name).ifPresent(found -> values.put(name, found.value())));
        Map<String, String> texts = new HashMap<>();
        values.forEach((name, value) -> texts.put(name, text(value).orElse("")));
        return texts;
    }

    /// A variable that exists, even if it holds `null`.
    private record Found(Value value) {
    }

    private static Optional<Found> find(StackFrame frame, String name) {
        int dot = name.lastIndexOf('.');
        if (dot >= 0) {
            return find(frame, name.substring(0, dot)).flatMap(owner -> field(owner.value(), name.substring(dot + 1)));
        }
        if (name.equals("this")) {
            return Optional.ofNullable(frame.thisObject()).map(Found::new);
        }
        try {
            if (!frame.location().method().variablesByName(name).isEmpty()) {
                Optional<LocalVariable> local = Optional.ofNullable(frame.visibleVariableByName(name));
                return local.map(variable -> new Found(frame.getValue(variable)));
            }
        } catch (AbsentInformationException noLocals) {
            return Optional.empty();
        }
        ReferenceType type = frame.location().declaringType();
        return Optional.ofNullable(type.fieldByName(name)).filter(Field::isStatic)
                .map(field -> new Found(type.getValue(field))).or(() -> field(frame.thisObject(), name));
    }

    private static Optional<Found> field(Value owner, String name) {
        return switch (owner) {
            case ArrayReference array -> Optional.of(new Found(array.virtualMachine().mirrorOf(array.length())));
            case ObjectReference object -> Optional.ofNullable(object.referenceType().fieldByName(name))
                    .map(field -> new Found(object.getValue(field)));
            case null, default -> Optional.empty();
        };
    }

    Optional<String> text(Value value) {
        return switch (value) {
            case null -> Optional.of("null");
            case VoidValue _ -> Optional.empty();
            case ByteValue one -> Optional.of(ValueText.character(Byte.toUnsignedInt(one.value())));
            case CharValue one -> Optional.of(ValueText.character(one.value()));
            case LongValue number when Math.abs(number.value()) > ValueText.LARGEST_PLAIN_NUMBER ->
                    ask("describeNumber", number);
            case PrimitiveValue primitive -> Optional.of(primitive.toString());
            default -> ask("describe", value);
        };
    }

    /// The test's name for the innermost named object that has a method running, or the empty string.
    String node() {
        List<ObjectReference> running = frames().stream().map(StackFrame::thisObject).filter(Objects::nonNull).toList();
        return running.stream().distinct().flatMap(object -> ask("name", object).stream()).findFirst().orElse("");
    }

    /// Calls a method of [ExampleMain] in the example's JVM. None if it returns the empty string.
    private Optional<String> ask(String method, Value argument) {
        ClassType main = (ClassType) thread.virtualMachine().classesByName(ExampleMain.class.getName()).getFirst();
        List<EventRequest> enabled = interfering.stream().filter(EventRequest::isEnabled).toList();
        enabled.forEach(EventRequest::disable);
        try {
            Value text = main.invokeMethod(thread, main.methodsByName(method).getFirst(), List.of(argument),
                    ClassType.INVOKE_SINGLE_THREADED);
            return Optional.of(((StringReference) text).value()).filter(found -> !found.isEmpty());
        } catch (InvalidTypeException | ClassNotLoadedException | IncompatibleThreadStateException
                | InvocationException failure) {
            throw new IllegalStateException("ReadisValues cannot describe a " + argument.type().name(), failure);
        } finally {
            enabled.forEach(EventRequest::enable);
        }
    }
}
