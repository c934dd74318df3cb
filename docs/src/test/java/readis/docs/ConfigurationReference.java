package readis.docs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import readis.protocol.command.Directive;

/// Checks the names and defaults in `packaging/readis.conf`, the installed configuration, against the settings table. Its
/// explanations are not generated.
///
/// A commented-out setting has no space after the `#`, which distinguishes it from prose.
final class ConfigurationReference {

    private static final Pattern UNSET = Pattern.compile("#([a-z_-]+)( .*|)");

    private final Map<String, Directive<?>> explained = new LinkedHashMap<>();

    ConfigurationReference(Collection<Directive<?>> directives) {
        directives.stream().filter(ConfigurationReference::isWorthExplaining)
                .forEach(directive -> explained.put(directive.name(), directive));
    }

    /// Excludes settings that have no effect, have only one value, or exist for tests.
    private static boolean isWorthExplaining(Directive<?> directive) {
        return directive.whyWithoutEffect().isEmpty() && !directive.isSingular() && !directive.isHidden();
    }

    /// The expected file: `text` with each setting's default at its first occurrence.
    String corrected(String text) {
        List<String> lines = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String line : text.lines().toList()) {
            String name = name(line);
            if (name.isEmpty()) {
                lines.add(line);
            } else if (names.add(name) && explained.containsKey(name)) {
                lines.addAll(defaults(explained.get(name), line));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    /// A setting without a default keeps its placeholder.
    private static List<String> defaults(Directive<?> directive, String line) {
        return directive.lines().isEmpty() || directive.isOnlyInFiles() ? List.of(line)
                : directive.lines().stream().map(written -> "#" + written.text()).toList();
    }

    /// The settings that `text` does not explain.
    List<String> missing(String text) {
        List<String> names = text.lines().map(ConfigurationReference::name).toList();
        return explained.keySet().stream().filter(name -> !names.contains(name)).toList();
    }

    private static String name(String line) {
        return UNSET.matcher(line).results().map(found -> found.group(1)).findFirst().orElse("");
    }
}
