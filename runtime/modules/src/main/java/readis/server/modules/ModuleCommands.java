package readis.server.modules;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_ASYNC_LOADING;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Errors;
import readis.protocol.command.HelpText;
import readis.protocol.command.Session;
import readis.server.client.ProtectedAction;
import readis.server.process.Log;

/// MODULE and its subcommands (Redis: `moduleCommand`).
final class ModuleCommands {

    private static final Log LOG = Log.of(ModuleCommands.class);
    private static final Reply.Error NOT_LOADED =
            Reply.error("ERR Error loading the extension. Please check the server logs.");

    private final ModuleRegistry modules;
    private final ProtectedAction permission;

    ModuleCommands(ModuleRegistry modules, ProtectedAction permission) {
        this.modules = modules;
        this.permission = permission;
    }

    Command row() {
        return base("module", "4.0.0", "A container for module commands.").complexity("Depends on subcommand.").arity(-2)
                .holds(base("list", "4.0.0", "Returns all loaded modules.").flags(ADMIN, NOSCRIPT)
                                .complexity("O(N) where N is the number of loaded modules.")
                                .tips("nondeterministic_output_order").runs((_, _) -> list()),
                        change("load", "4.0.0", "Loads a module.").syntax("path [arg]...").runs(guarded(this::load)),
                        change("loadex", "7.0.0", "Loads a module using extended parameters.")
                                .syntax("path [CONFIG <configs=name value>]... [ARGS args...]")
                                .runs(guarded(this::loadWith)),
                        change("unload", "4.0.0", "Unloads a module.").syntax("name").runs(guarded(this::unload)),
                        help());
    }

    private static Command.Row base(String name, String since, String summary) {
        return Command.named(name).group("server").since(since).summary(summary);
    }

    private static Command.Row change(String name, String since, String summary) {
        return base(name, since, summary).flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING);
    }

    private CommandHandler guarded(CommandHandler handler) {
        return (session, request) -> {
            if (!permission.isAllowed(session)) {
                throw new CommandException(permission.refusal("MODULE"));
            }
            return handler.handle(session, request);
        };
    }

    private Reply list() {
        return new Reply.Array(modules.all().stream().map(ModuleCommands::described).toList());
    }

    private static Reply described(LoadedModule module) {
        return new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(module.identity().name())),
                Reply.entry("ver", Reply.integer(module.identity().version())),
                Reply.entry("path", Reply.bulk(SurrogateEscape.encode(module.path().toString()))),
                Reply.entry("args", new Reply.Array(module.arguments().stream().<Reply>map(Reply::bulk).toList()))));
    }

    private Reply load(Session session, Request request) {
        return load(request.word(2), request.words().subList(3, request.size()), Map.of());
    }

    /// The path is followed by settings, each after CONFIG, and then by arguments after ARGS.
    private Reply loadWith(Session session, Request request) {
        Map<String, String> settings = new LinkedHashMap<>();
        int position = 3;
        while (position + 2 < request.size() && request.word(position).equalsIgnoreCase("config")) {
            settings.put(request.word(position + 1).toLowerCase().toString(),
                    SurrogateEscape.decode(request.word(position + 2)));
            position += 3;
        }
        if (position < request.size() && !request.word(position).equalsIgnoreCase("args")) {
            LOG.warning("MODULE LOADEX: syntax error at '{}': expected CONFIG <name> <value>, or ARGS",
                    Errors.shown(request.word(position)));
            throw new CommandException(NOT_LOADED);
        }
        List<Bytes> arguments = request.words().subList(Math.min(position + 1, request.size()), request.size());
        return load(request.word(2), arguments, settings);
    }

    private Reply load(Bytes path, List<Bytes> arguments, Map<String, String> settings) {
        try {
            modules.load(SurrogateEscape.decode(path), arguments, settings);
            return Reply.OK;
        } catch (IllegalArgumentException refused) {
            LOG.warning("{}", refused.getMessage());
            throw new CommandException(NOT_LOADED);
        }
    }

    private Reply unload(Session session, Request request) {
        try {
            modules.unload(request.word(2).toString());
            return Reply.OK;
        } catch (IllegalArgumentException refused) {
            LOG.warning("Error unloading module {}: {}", Errors.shown(request.word(2)), refused.getMessage());
            throw new CommandException(Reply.error("ERR Error unloading module: " + refused.getMessage()));
        }
    }

    private static Command help() {
        return HelpText.row("module", "server", "5.0.0", List.of(),
                "LIST",
                "    Return a list of loaded modules.",
                "LOAD <path> [<arg> ...]",
                "    Load a module library from <path>, passing to it any optional arguments.",
                "LOADEX <path> [[CONFIG NAME VALUE] [CONFIG NAME VALUE]] [ARGS ...]",
                "    Load a module library from <path>, while passing it module configurations and optional arguments.",
                "UNLOAD <name>",
                "    Unload a module.");
    }
}
