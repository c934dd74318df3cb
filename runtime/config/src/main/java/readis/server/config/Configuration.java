package readis.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import readis.protocol.command.Directive;

/// All settings of all subsystems, by name.
public final class Configuration {

    /// What comes after all other settings, in this order: modules, which bring settings and commands of their own, and the
    /// users whose rules name these commands.
    private static final List<String> LAST = List.of("module-dir", "loadmodule", "user");

    private final List<Directive<?>> directives;
    private final Map<String, Directive<?>> names = new LinkedHashMap<>();
    private Optional<Path> file = Optional.empty();
    private Optional<Statements> statements = Optional.empty();
    private List<ConfigurationLine> forModules = List.of();

    /// Lines that are no settings, but tell a subsystem what to do. They all begin with the same word.
    public interface Statements {

        String word();

        /// Those with a lower number are applied first, whatever their order in the file.
        int rank(List<String> words);

        /// Does what such a line says.
        ///
        /// @param words those behind the first one
        /// @throws IllegalArgumentException with the reason when that cannot be done
        void apply(List<String> words);
    }

    public Configuration(List<Directive<?>> directives) {
        this.directives = new ArrayList<>(directives);
        for (Directive<?> directive : directives) {
            name(directive.name(), directive);
            directive.alias().ifPresent(alias -> name(alias, directive));
        }
    }

    private void name(String name, Directive<?> directive) {
        if (names.put(name, directive) != null) {
            throw new IllegalArgumentException("two directives named " + name);
        }
    }

    /// All directives, each once.
    public List<Directive<?>> directives() {
        return Collections.unmodifiableList(directives);
    }

    /// Adds the settings of a module, which are called `module.setting`. They take the values of `values`, or of the lines
    /// that have named them already.
    ///
    /// @throws IllegalArgumentException with the reason when that cannot be; then nothing has changed
    public void add(String module, List<Directive<?>> added, Map<String, String> values) {
        String prefix = module.toLowerCase(Locale.ROOT) + ".";
        Set<String> free = new HashSet<>();
        for (Directive<?> directive : added) {
            if (names.containsKey(directive.name()) || !free.add(directive.name())) {
                throw new IllegalArgumentException("the setting '%s' exists already".formatted(directive.name()));
            }
            boolean isSmall = directive.name().equals(directive.name().toLowerCase(Locale.ROOT));
            if (!isSmall || !directive.name().startsWith(prefix)) {
                throw new IllegalArgumentException("the name of the setting '%s' has to begin with '%s', in small letters"
                        .formatted(directive.name(), prefix));
            }
        }
        values.keySet().stream().filter(name -> !free.contains(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("the module has no setting '%s'".formatted(name));
        });
        added.forEach(directive -> setFirst(directive, values));
        directives.addAll(added);
        added.forEach(directive -> name(directive.name(), directive));
    }

    private void setFirst(Directive<?> directive, Map<String, String> values) {
        Predicate<ConfigurationLine> isMeant = line -> line.name().equalsIgnoreCase(directive.name());
        List<String> texts = values.containsKey(directive.name()) ? List.of(values.get(directive.name()))
                : forModules.stream().filter(isMeant).map(ConfigurationLine::value).toList();
        forModules = forModules.stream().filter(isMeant.negate()).toList();
        for (String text : texts) {
            try {
                directive.set(text);
            } catch (IllegalArgumentException refused) {
                throw new IllegalArgumentException("%s: %s".formatted(directive.name(), refused.getMessage()), refused);
            }
        }
    }

    /// Takes the settings of a module away.
    public void remove(List<Directive<?>> gone) {
        directives.removeAll(gone);
        names.values().removeAll(gone);
    }

    /// All directives by all of their names, older ones included.
    Map<String, Directive<?>> names() {
        return Collections.unmodifiableMap(names);
    }

    /// The directives that a pattern finds, by all of their names.
    Map<String, Directive<?>> visibleNames() {
        Map<String, Directive<?>> visible = new LinkedHashMap<>(names);
        visible.values().removeIf(directive -> directive.isOnlyInFiles() || directive.isHidden());
        return visible;
    }

    /// The directive of that name, in any case, if clients see it.
    Optional<Directive<?>> visible(String name) {
        return named(name).filter(directive -> !directive.isOnlyInFiles());
    }

    /// The directive of that name, in any case.
    Optional<Directive<?>> named(String name) {
        return Optional.ofNullable(names.get(name.toLowerCase(Locale.ROOT)));
    }

    /// From now on such lines are understood.
    public void understand(Statements further) {
        statements = Optional.of(further);
    }

    private boolean isStatement(ConfigurationLine line) {
        return statements.filter(known -> known.word().equalsIgnoreCase(line.name())).isPresent()
                && !line.values().isEmpty();
    }

    /// Settings come first, in their order.
    private int rank(ConfigurationLine line) {
        return isStatement(line) ? statements.orElseThrow().rank(line.values())
                : Integer.MIN_VALUE + 1 + LAST.indexOf(line.name().toLowerCase(Locale.ROOT));
    }

    private boolean isForModule(ConfigurationLine line) {
        return line.name().contains(".") && named(line.name()).isEmpty();
    }

    private Optional<String> applyStatement(ConfigurationLine line) {
        try {
            statements.orElseThrow().apply(line.values());
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    /// Takes over settings from a file or the command line, in their order, so that a later one wins.
    ///
    /// @throws ConfigurationException with all lines that are unknown or have a bad value
    public void load(List<ConfigurationLine> lines) {
        Set<Directive<?>> begun = new HashSet<>();
        List<ConfigurationException> refusals = new ArrayList<>();
        forModules = lines.stream().filter(this::isForModule).toList();
        List<ConfigurationLine> others = lines.stream().filter(line -> !isForModule(line))
                .sorted(Comparator.comparingInt(this::rank)).toList();
        others.forEach(line -> check(line, begun, refusals));
        forModules.forEach(line -> check(line, begun, refusals));
        if (!refusals.isEmpty()) {
            throw new ConfigurationException(refusals);
        }
    }

    private void check(ConfigurationLine line, Set<Directive<?>> begun, List<ConfigurationException> refusals) {
        line.fault().or(() -> refusal(line, begun))
                .ifPresent(reason -> refusals.add(new ConfigurationException(line, reason)));
    }

    /// Why `line` cannot be taken over; empty when it has been.
    private Optional<String> refusal(ConfigurationLine line, Set<Directive<?>> begun) {
        if (isStatement(line)) {
            return applyStatement(line);
        }
        Optional<Directive<?>> directive = named(line.name());
        if (directive.isEmpty()) {
            return UnknownDirective.refusal(line, names.keySet());
        }
        if (line.values().size() != 1 && !directive.get().isWordy()) {
            return Optional.of(UnknownDirective.wrongCount(line));
        }
        return refusal(line, directive.get(), !begun.add(directive.get()));
    }

    private static Optional<String> refusal(ConfigurationLine line, Directive<?> directive, boolean isFurther) {
        try {
            boolean goesOn = directive.isGathered() && isFurther && !line.value().isEmpty();
            String value = directive.isOnlyInFiles() ? line.quotedValue() : line.value();
            directive.set(goesOn ? (directive.text() + " " + value).strip() : value);
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.of(refused.getMessage()
                    + (directive.isSingular() ? ". Remove the line, or state what can be: " + directive.initialText() : ""));
        }
    }

    /// Remembers the file from which the settings came: it is the one that [#rewrite()] writes.
    public void readFrom(Path path) {
        file = Optional.of(path.toAbsolutePath());
    }

    public Optional<Path> file() {
        return file;
    }

    /// Writes the settings as they are now into the file they came from.
    ///
    /// @throws ConfigurationException when there is no such file, or when it cannot be written
    public void rewrite() {
        writtenFile().rewrite(directives);
    }

    /// The same with all settings, also those that are as they would be without a file.
    ///
    /// @throws ConfigurationException when there is no such file, or when it cannot be written
    public void rewriteAll() {
        writtenFile().withDefaults().rewrite(directives);
    }

    private ConfigurationFile writtenFile() {
        return new ConfigurationFile(
                file.orElseThrow(() -> new ConfigurationException("The server is running without a config file")));
    }
}
