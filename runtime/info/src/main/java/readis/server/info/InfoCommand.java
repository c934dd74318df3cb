package readis.server.info;

import static readis.protocol.command.AclCategory.DANGEROUS;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.process.ServerMode;

/// INFO: what all subsystems report, by section.
public final class InfoCommand {

    /// Too long to show by default.
    private static final Set<String> ONLY_WHEN_ASKED = Set.of("commandstats", "latencystats");
    /// For debugging the server: omitted even from INFO everything.
    private static final String HIDDEN = "debug";

    private final Supplier<List<Subsystem>> subsystems;
    private final Consumer<InfoPage> modules;
    private final Supplier<ServerMode> mode;

    /// @param subsystems report, in this order
    /// @param modules adds the sections of the loaded modules
    /// @param mode determines which sections exist
    public InfoCommand(Supplier<List<Subsystem>> subsystems, Consumer<InfoPage> modules, Supplier<ServerMode> mode) {
        this.subsystems = subsystems;
        this.modules = modules;
        this.mode = mode;
    }

    public Command row() {
        return Command.named("info").group("server").since("1.0.0")
                .summary("Returns information and statistics about the server.").syntax("[section...]")
                .flags(LOADING, STALE).categories(DANGEROUS)
                .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
                .changed("7.0.0", "Added support for taking multiple section arguments.")
                .runs(this::info);
    }

    private Reply info(Session session, Request request) {
        Set<String> asked = request.words().stream().skip(1).map(InfoCommand::lower).collect(Collectors.toSet());
        List<String> sections = new ArrayList<>(builtInSections(asked));
        if (asked.stream().anyMatch(this::maySelectModule)) {
            sections.addAll(moduleSections(asked));
        }
        return new Reply.Verbatim(Bytes.of("txt"), Bytes.of(String.join("\r\n", sections)));
    }

    private List<String> builtInSections(Set<String> asked) {
        List<String> shown = mode.get().infoSections().stream().filter(section -> isShown(small(section), asked)).toList();
        InfoPage page = new InfoPage(shown::contains);
        shown.forEach(page::open);
        subsystems.get().forEach(subsystem -> subsystem.report(page));
        return shown.stream().map(page::text).toList();
    }

    private static boolean isShown(String section, Set<String> asked) {
        boolean whole = asked.contains("all") || asked.contains("everything");
        boolean defaults = asked.isEmpty() || asked.contains("default");
        return asked.contains(section)
                || !section.equals(HIDDEN) && (whole || defaults && !ONLY_WHEN_ASKED.contains(section));
    }

    /// A module's report can be long, such as a line for each namespace, so it is not made for built-in sections alone.
    private boolean maySelectModule(String word) {
        return switch (word) {
            case "all", "default" -> false;
            case "modules" -> true;
            default -> mode.get().infoSections().stream().noneMatch(word::equalsIgnoreCase);
        };
    }

    private List<String> moduleSections(Set<String> asked) {
        InfoPage page = new InfoPage(section -> isShownOfModule(small(section), asked));
        modules.accept(page);
        return page.sections().keySet().stream().map(page::text).toList();
    }

    /// A module's section is selected by its name, its module's name, `modules` or `everything`.
    private static boolean isShownOfModule(String section, Set<String> asked) {
        return asked.stream().anyMatch(word -> word.equals("everything") || word.equals("modules") || word.equals(section)
                || section.startsWith(word + "_"));
    }

    private static String lower(Bytes word) {
        return word.toLowerCase().toString();
    }

    private static String small(String section) {
        return section.toLowerCase(Locale.ROOT);
    }
}
