package readis.testing;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import readis.server.EmbeddedServer;
import readis.server.Server;

/// Reads a server's state without a command, which would show in MONITOR and the statistics.
///
/// [EmbeddedServer] offers only commands, so this uses two of its private members. Both classes ship in the same jar.
final class ServerInspection {

    private ServerInspection() {
    }

    /// Runs `question` on the command thread. Empty if the server has ended.
    @SuppressWarnings("unchecked")
    static <T> Optional<T> read(EmbeddedServer embedded, Function<Server, T> question) {
        try {
            Field field = EmbeddedServer.class.getDeclaredField("server");
            Method call = EmbeddedServer.class.getDeclaredMethod("call", Supplier.class);
            field.setAccessible(true);
            call.setAccessible(true);
            Server server = (Server) field.get(embedded);
            Supplier<T> task = () -> question.apply(server);
            return Optional.of((T) call.invoke(embedded, task));
        } catch (InvocationTargetException ended) {
            return Optional.empty();
        } catch (ReflectiveOperationException renamed) {
            throw new LinkageError("EmbeddedServer has changed", renamed);
        }
    }
}
