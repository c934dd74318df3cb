package limiter;

import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// The module `limiter`, a fixed-window rate limiter. `LIMIT key most seconds` counts an attempt and returns how many
/// remain. The count is stored in the key, which expires after `seconds`.
public final class Limiter implements LoadableModule {

    private ModuleContext server;

    @Override
    public ModuleIdentity identity() {
        return new ModuleIdentity("limiter", 1, API_VERSION);
    }

    @Override
    public void load(ModuleContext context, List<Bytes> arguments) {
        server = context;
    }

    @Override
    public List<Command> commands() {
        return List.of(row().runs(this::limit));
    }

    /// Declares LIMIT: its syntax, which argument is a key, and that it writes.
    private Command.Row row() {
        return Command.named("limit").summary("Counts an event, and tells how many more are allowed.")
                .syntax("key most:integer seconds:integer").keys(KeySpec.at(1, "RW access update")).flags(WRITE, DENYOOM);
    }

    /// Counts one attempt and returns how many remain in the window, which starts at the first attempt. Returns -1 if the
    /// limit was already reached, and an error unless `most` and `seconds` are positive integers. Neither case changes any
    /// data.
    private Reply limit(Session client, Request request) {
        Bytes key = request.word(1);
        long most = atLeast(1, request.word(2));
        long seconds = atLeast(1, request.word(3));
        Session module = new Session(0, true);
        module.select(client.database());
        Reply held = run(module, Bytes.of("GET"), key);
        long count = held instanceof Reply.Bulk(Bytes text) ? atLeast(0, text) : 0;
        if (count >= most) {
            return Reply.integer(-1);
        }
        run(module, Bytes.of("SET"), key, Bytes.of("0"), Bytes.of("EX"), Bytes.of(seconds), Bytes.of("NX"));
        run(module, Bytes.of("INCR"), key);
        return Reply.integer(most - count - 1);
    }

    private Reply run(Session client, Bytes... words) {
        Reply reply = server.run(client, Request.of(List.of(words)));
        if (reply instanceof Reply.Error refusal) {
            throw new CommandException(refusal);
        }
        return reply;
    }

    private static long atLeast(long least, Bytes word) {
        return Integers.parse(word).stream().filter(number -> number >= least).findFirst()
                .orElseThrow(() -> new CommandException(Errors.OUT_OF_RANGE));
    }
}
