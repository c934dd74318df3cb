package readis.judge;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import readis.protocol.Bytes;

/// Turns records into bytes and back. [Host#send] does that for messages, and you may use it for what you write to files.
///
/// A record may contain `boolean`, `int`, `long`, `double`, `String`, `Bytes`, `byte[]`, `null`, enums, other records such
/// as [Command] and `Reply`, and a `List`, `Map` or `Optional` of any of these.
/// The bytes do not say where they end and have no checksum.
public final class Records {

    private enum Tag { NULL, BOOLEAN, INT, LONG, STRING, BYTES, ARRAY, LIST, MAP, OPTIONAL, ENUM, RECORD, DOUBLE }

    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {
    }

    private static final Tag[] TAGS = Tag.values();
    private static final Map<String, Class<?>> CLASSES = new ConcurrentHashMap<>();
    private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

    /// Each class is named once, and after that by its index in this list.
    private final List<Class<?>> named = new ArrayList<>();
    private ByteBuffer buffer;

    private Records(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /// Encodes a record with the name of its class.
    ///
    /// @throws IllegalArgumentException if the record contains a value of another type
    public static Bytes encode(Record value) {
        Records output = new Records(ByteBuffer.allocate(256));
        output.write(value);
        return Bytes.copyOf(output.buffer.array(), 0, output.buffer.position());
    }

    /// Returns a copy of the record that was encoded. Its lists and maps are mutable.
    ///
    /// @throws IllegalArgumentException unless the bytes are exactly one encoded record
    public static Record decode(Bytes bytes) {
        Records input = new Records(ByteBuffer.wrap(bytes.lend()));
        try {
            if (input.read() instanceof Record value && !input.buffer.hasRemaining()) {
                return value;
            }
            throw new IllegalArgumentException("these bytes are not one encoded record");
        } catch (BufferUnderflowException | IndexOutOfBoundsException | ReflectiveOperationException broken) {
            throw new IllegalArgumentException("these bytes are not a whole encoded record", broken);
        }
    }

    private void write(Object value) {
        switch (value) {
            case null -> tag(Tag.NULL);
            case Long number -> tag(Tag.LONG).putLong(number);
            case Integer number -> tag(Tag.INT).putInt(number);
            case Double number -> tag(Tag.DOUBLE).putDouble(number);
            case Boolean flag -> tag(Tag.BOOLEAN).put((byte) (flag ? 1 : 0));
            case Bytes bytes -> writeBytes(Tag.BYTES, bytes.lend());
            case byte[] bytes -> writeBytes(Tag.ARRAY, bytes);
            case String text -> writeBytes(Tag.STRING, text.getBytes(StandardCharsets.UTF_8));
            case Record fields -> {
                writeClass(Tag.RECORD, fields.getClass());
                shape(fields.getClass()).components().forEach(field -> write(valueOf(field, fields)));
            }
            case Optional<?> optional -> {
                tag(Tag.OPTIONAL);
                write(optional.orElse(null));
            }
            case List<?> items -> {
                tag(Tag.LIST).putInt(items.size());
                items.forEach(this::write);
            }
            case Map<?, ?> map -> {
                tag(Tag.MAP).putInt(map.size());
                map.forEach((key, item) -> {
                    write(key);
                    write(item);
                });
            }
            case Enum<?> constant -> {
                writeClass(Tag.ENUM, constant.getDeclaringClass());
                write(constant.name());
            }
            default -> throw new IllegalArgumentException(
                    "cannot encode a " + value.getClass().getName() + "; see Records for the types that you can use");
        }
    }

    /// Also makes room for a number after the tag.
    @SuppressWarnings("EnumOrdinal")
    private ByteBuffer tag(Tag tag) {
        return reserve(1 + Long.BYTES).put((byte) tag.ordinal());
    }

    private ByteBuffer reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }

    private void writeBytes(Tag tag, byte[] bytes) {
        tag(tag).putInt(bytes.length);
        reserve(bytes.length).put(bytes);
    }

    private void writeClass(Tag tag, Class<?> type) {
        int index = named.indexOf(type);
        tag(tag).putShort((short) index);
        if (index < 0) {
            named.add(type);
            CLASSES.putIfAbsent(type.getName(), type);
            write(type.getName());
        }
    }

    private Object read() throws ReflectiveOperationException {
        return switch (TAGS[buffer.get()]) {
            case NULL -> null;
            case BOOLEAN -> buffer.get() != 0;
            case INT -> buffer.getInt();
            case LONG -> buffer.getLong();
            case DOUBLE -> buffer.getDouble();
            case STRING -> new String(readBytes(), StandardCharsets.UTF_8);
            case BYTES -> Bytes.owning(readBytes());
            case ARRAY -> readBytes();
            case OPTIONAL -> Optional.ofNullable(read());
            case LIST -> readValues(readCount());
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                for (int left = readCount(); left > 0; left--) {
                    map.put(read(), read());
                }
                yield map;
            }
            case ENUM -> {
                Object[] constants = readClass(Enum.class).getEnumConstants();
                Object name = read();
                yield Arrays.stream(constants).filter(constant -> ((Enum<?>) constant).name().equals(name)).findFirst()
                        .orElseThrow(() -> new NoSuchFieldException(String.valueOf(name)));
            }
            case RECORD -> {
                Shape shape = shape(readClass(Record.class));
                yield shape.constructor().newInstance(readValues(shape.components().size()).toArray());
            }
        };
    }

    private int readCount() {
        int count = buffer.getInt();
        if (count < 0 || count > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        return count;
    }

    private byte[] readBytes() {
        byte[] bytes = new byte[readCount()];
        buffer.get(bytes);
        return bytes;
    }

    private List<Object> readValues(int count) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>(count);
        while (values.size() < count) {
            values.add(read());
        }
        return values;
    }

    private Class<?> readClass(Class<?> kind) throws ReflectiveOperationException {
        int index = buffer.getShort();
        if (index < 0) {
            String name = String.valueOf(read());
            if (!CLASSES.containsKey(name)) {
                CLASSES.put(name, Class.forName(name, false, Records.class.getClassLoader()));
            }
            named.add(CLASSES.get(name));
        }
        Class<?> type = index < 0 ? named.getLast() : named.get(index);
        if (!kind.equals(type.getSuperclass())) {
            throw new ClassNotFoundException(type.getName() + " is not a direct subclass of " + kind.getSimpleName());
        }
        return type;
    }

    private static Shape shape(Class<?> type) {
        return SHAPES.computeIfAbsent(type, _ -> {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            components.forEach(component -> component.getAccessor().setAccessible(true));
            try {
                Constructor<?> canonical =
                        type.getDeclaredConstructor(components.stream().map(RecordComponent::getType).toArray(Class[]::new));
                canonical.setAccessible(true);
                return new Shape(components, canonical);
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(impossible);
            }
        });
    }

    static List<RecordComponent> components(Record value) {
        return shape(value.getClass()).components();
    }

    static Object valueOf(RecordComponent component, Record value) {
        try {
            return component.getAccessor().invoke(value);
        } catch (IllegalAccessException | InvocationTargetException failed) {
            throw new IllegalArgumentException("cannot read " + component, failed);
        }
    }
}
