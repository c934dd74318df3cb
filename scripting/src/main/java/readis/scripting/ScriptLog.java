package readis.scripting;

import java.util.Optional;
import readis.protocol.Reply;
import readis.protocol.command.Command;

/// Where `redis.log` writes, and where it is told what went wrong.
public interface ScriptLog {

    /// The highest level, `redis.LOG_WARNING`.
    int WARNING = 3;

    /// Writes a line.
    ///
    /// @param level from 0, which matters least, to 3
    void write(int level, String text);

    /// A command that a script has called was refused, and did not run; none when there is no such command.
    default void refused(Optional<Command> command, Reply.Error error) {
    }

    /// Java code that a script has called, such as a command, failed in a way in which it must not. The script gets
    /// an error; that is all that anybody else hears of it.
    void bug(Throwable thrown);
}
