package readis.server.debug;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;
import readis.server.config.Configuration;
import readis.server.config.ConfigurationException;
import readis.server.persistence.ServerPersistence;
import readis.server.process.Log;
import readis.server.process.TimeSource;
import readis.storage.Value;

/// The DEBUG subcommands that check persistence by rewriting and reloading files.
public final class DebugFiles {

    private static final Log LOG = Log.of(DebugFiles.class);
    private static final Set<String> OPTIONS = Set.of("merge", "noflush", "nosave");
    private static final Reply.Error UNKNOWN_OPTION =
            Reply.error("ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
    private static final Reply.Error UNSAVED = Reply.error("ERR");
    private static final Reply.Error LOG_UNREAD =
            Reply.error("ERR Error trying to load the AOF files, check server logs.");
    private static final Reply.Error UNREAD = Reply.error("ERR Error trying to load the RDB dump, check server logs.");

    private final ServerPersistence files;
    private final Supplier<Configuration> configuration;
    private final TimeSource clock;

    public DebugFiles(ServerPersistence files, Supplier<Configuration> configuration, TimeSource clock) {
        this.configuration = configuration;
        this.clock = clock;
        this.files = files;
    }

    List<DebugSubcommand> subcommands() {
        return List.of(
                new DebugSubcommand("AOF-FLUSH-SLEEP <microsec>", 3, 3, (_, request) -> delayAof(request.word(2)),
                        "Server will sleep before flushing the AOF, this is used for testing."),
                new DebugSubcommand("CONFIG-REWRITE-FORCE-ALL", 2, 2, (_, _) -> rewriteConfiguration(),
                        "Like CONFIG REWRITE but writes all configuration options, including",
                        "keywords not listed in original configuration file or default values."),
                new DebugSubcommand("LOADAOF", 2, 2, (_, _) -> reloadLog(),
                        "Flush the AOF buffers on disk and reload the AOF in memory."),
                new DebugSubcommand("RELOAD [option ...]", 2, Integer.MAX_VALUE, this::reload,
                        "Save the RDB on disk and reload it back to memory. Valid <option> values:",
                        "* MERGE: conflicting keys will be loaded from RDB.",
                        "* NOFLUSH: the existing database will not be removed before load, but",
                        "  conflicting keys will generate an exception and kill the server.",
                        "* NOSAVE: the database will be loaded from an existing RDB file.",
                        "Examples:",
                        "* DEBUG RELOAD: verify that the server is able to persist, flush and reload",
                        "  the database.",
                        "* DEBUG RELOAD NOSAVE: replace the current database with the contents of an",
                        "  existing RDB file.",
                        "* DEBUG RELOAD NOSAVE NOFLUSH MERGE: add the contents of an existing RDB",
                        "  file to the database."));
    }

    /// How many bytes `value` takes in an RDB file.
    int savedLength(Value value) {
        return files.savedLength(value);
    }

    private Reply rewriteConfiguration() {
        try {
            configuration.get().rewriteAll();
            return Reply.OK;
        } catch (ConfigurationException failed) {
            return Reply.error("ERR CONFIG-REWRITE-FORCE-ALL failed: " + failed.getMessage().replaceAll("\\R", " "));
        }
    }

    private Reply delayAof(Bytes micros) {
        long nanos = TimeUnit.MICROSECONDS.toNanos(Integers.parse(micros).orElse(0));
        files.beforeFlush(() -> clock.sleep(nanos));
        return Reply.OK;
    }

    private Reply reloadLog() {
        if (!files.reloadAof()) {
            throw new CommandException(LOG_UNREAD);
        }
        LOG.notice("Append Only File loaded by DEBUG LOADAOF");
        return Reply.OK;
    }

    private Reply reload(Session session, Request request) {
        Set<String> options = new HashSet<>();
        for (int i = 2; i < request.size(); i++) {
            options.add(request.word(i).toString().toLowerCase(Locale.ROOT));
        }
        if (!OPTIONS.containsAll(options)) {
            throw new CommandException(UNKNOWN_OPTION);
        }
        if (!options.contains("nosave") && !files.save()) {
            throw new CommandException(UNSAVED);
        }
        if (!files.reload(!options.contains("noflush"), options.contains("merge"))) {
            throw new CommandException(UNREAD);
        }
        return Reply.OK;
    }
}
