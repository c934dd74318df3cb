package readis.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import readis.protocol.command.Directive;

/// The settings with which a node of a group has started. Its next start takes them from the group's YAML file again, so
/// CONFIG REWRITE must not confirm a change.
final class GeneratedSettings {

    /// The role survives a restart, and a cluster node sets `databases` itself.
    private static final Set<String> LASTING = Set.of("replicaof", "databases");

    private final Path yaml;
    private final Map<String, List<Directive.Line>> atStart;

    GeneratedSettings(Path yaml, List<Directive<?>> directives) {
        this.yaml = yaml;
        atStart = directives.stream().collect(Collectors.toMap(Directive::name, Directive::lines));
    }

    /// @throws ConfigurationException with the names of the settings that have changed since the start
    void requireUnchanged(List<Directive<?>> directives) {
        List<String> changed = directives.stream().filter(directive -> !LASTING.contains(directive.name()))
                .filter(directive -> !directive.lines().equals(atStart.get(directive.name())))
                .map(Directive::name).toList();
        if (!changed.isEmpty()) {
            throw new ConfigurationException(("The role is saved, but a restart discards the changes to: %s. Make them in "
                    + "the group's YAML file, %s").formatted(String.join(", ", changed), yaml));
        }
    }
}
