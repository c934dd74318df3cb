package readis.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import readis.protocol.command.Directive;

/// Edits a YAML configuration in place. Only changed values are replaced, so order, style and comments survive, except for
/// comments inside a replaced list. New settings are appended after the last one.
final class YamlRewriting {

    private static final String PLAIN = "[A-Za-z0-9/_.][A-Za-z0-9/_.-]*";

    /// The characters from `start` to `end` become `text`.
    private record Edit(int start, int end, String text) {
    }

    private final String text;
    private final List<NodeTuple> entries;

    /// @param text the current content of `file`
    YamlRewriting(Path file, String text) {
        this.text = text;
        Optional<Node> root = YamlConfiguration.root(file, text);
        boolean spread = root.stream().allMatch(
                node -> node instanceof MappingNode map && map.getFlowStyle() != FlowStyle.FLOW);
        if (!spread) {
            throw new ConfigurationException("Rewriting config file: %s must have one directive per line".formatted(file));
        }
        this.entries = root.map(node -> ((MappingNode) node).getValue()).orElse(List.of());
    }

    /// The text with the current values of `directives`.
    ///
    /// @param isNeeded whether to append a setting that has no entry yet
    String with(Collection<Directive<?>> directives, Map<String, Directive<?>> byName,
            Predicate<Directive<?>> isNeeded) {
        List<Edit> edits = new ArrayList<>();
        Set<Directive<?>> written = new HashSet<>();
        RepeatedDirectives repeated = new RepeatedDirectives(directives);
        for (NodeTuple entry : entries) {
            String name = YamlConfiguration.scalar(entry.getKeyNode()).toLowerCase(Locale.ROOT);
            if (!repeated.has(name)) {
                Optional.ofNullable(byName.get(name)).flatMap(known -> written.add(known)
                        ? change(known, entry.getValueNode()) : Optional.of(removal(entry))).ifPresent(edits::add);
            } else if (!repeated.keep(name, YamlConfiguration.values(entry.getValueNode()))) {
                edits.add(removal(entry));
            }
        }
        Stream<String> single = directives.stream().filter(isNeeded)
                .filter(directive -> !directive.isOnlyInFiles() && !written.contains(directive))
                .map(directive -> directive.name() + ": " + spelled(directive));
        Stream<String> multiple = repeated.missing().stream().map(line -> line.name() + ": " + list(line.values()));
        additions(Stream.concat(single, multiple).toList()).ifPresent(edits::add);
        return apply(edits);
    }

    private Optional<Edit> change(Directive<?> directive, Node value) {
        if (String.join(" ", YamlConfiguration.values(value)).equals(directive.text())) {
            return Optional.empty();
        }
        int start = start(value);
        int end = end(value);
        return Optional.of(new Edit(start, end, (start == end ? " " : "") + spelled(directive)));
    }

    /// Removes the lines of a duplicate or outdated entry.
    private Edit removal(NodeTuple entry) {
        return new Edit(text.lastIndexOf('\n', start(entry.getKeyNode())) + 1, nextLine(end(entry.getValueNode())), "");
    }

    private Optional<Edit> additions(List<String> missing) {
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        int place = entries.isEmpty() ? text.length() : nextLine(end(entries.getLast().getValueNode()));
        String indent = " ".repeat(entries.isEmpty() ? 0 : mark(entries.getFirst().getKeyNode()).getColumn());
        StringBuilder lines = new StringBuilder(place > 0 && text.charAt(place - 1) != '\n' ? "\n" : "");
        if (!text.contains(ConfigurationFile.SIGNATURE)) {
            lines.append(indent).append(ConfigurationFile.SIGNATURE).append('\n');
        }
        missing.forEach(entry -> lines.append(indent).append(entry).append('\n'));
        return Optional.of(new Edit(place, place, lines.toString()));
    }

    private String apply(List<Edit> edits) {
        StringBuilder result = new StringBuilder(text);
        edits.reversed().forEach(edit -> result.replace(edit.start(), edit.end(), edit.text()));
        return result.toString();
    }

    private static Mark mark(Node node) {
        return node.getStartMark().orElseThrow();
    }

    private int start(Node node) {
        return position(mark(node));
    }

    /// Where the last visible character of `node` ends. A list with dashes ends where its last item does.
    private int end(Node node) {
        if (node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW) {
            return end(list.getValue().getLast());
        }
        int end = position(node.getEndMark().orElseThrow());
        while (end > start(node) && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    /// Marks count code points, strings count UTF-16 units.
    private int position(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }

    private int nextLine(int position) {
        int end = text.indexOf('\n', position);
        return end < 0 ? text.length() : end + 1;
    }

    private static String spelled(Directive<?> directive) {
        String value = directive.text();
        return directive.isWordy() && value.contains(" ") ? list(List.of(value.split(" ", -1))) : scalar(value);
    }

    private static String list(List<String> values) {
        return values.stream().map(YamlRewriting::scalar).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String scalar(String value) {
        return value.matches(PLAIN) ? value
                : value.codePoints().mapToObj(YamlRewriting::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int letter) {
        if (letter == '"' || letter == '\\') {
            return "\\" + (char) letter;
        }
        return letter >= ' ' && letter <= '~' ? Character.toString(letter) : "\\U%08x".formatted(letter);
    }
}
