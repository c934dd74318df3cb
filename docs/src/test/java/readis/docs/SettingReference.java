package readis.docs;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.command.Directive;
import readis.server.Server;
import readis.server.config.UnsupportedSettings;

/// The page `docs/settings.md`: every directive of the house, and what becomes of those of Redis that it does not have.
final class SettingReference {

    private final List<Directive<?>> directives;
    private final Map<String, List<String>> coming;

    SettingReference(Server house) {
        this.directives = house.directives().stream().sorted(Comparator.<Directive<?>, String>comparing(Directive::name))
                .toList();
        this.coming = UnsupportedSettings.byRoom();
    }

    String page() {
        return GeneratedPage.NOTE + """


                # The settings

                Put settings in a `redis.conf` or YAML file, or pass them to `./readis server` as `--name value`.
                CONFIG GET reads them at run time, and CONFIG SET changes them.

                ## Supported

                | name | default | while the server runs |
                |---|---|---|
                %s
                ## Accepted without effect

                These are accepted so that an existing `redis.conf` loads unchanged.

                | name | default | while the server runs | why it has no effect |
                |---|---|---|---|
                %s
                ## Not supported

                Only Redis's default value is accepted. With any other, the server refuses to start and names the
                missing feature, because ignoring the setting would be unsafe.

                | feature | names |
                |---|---|
                %s""".formatted(rows(working()), rows(harmless()), coming());
    }

    private Stream<String> working() {
        return directives.stream().filter(directive -> directive.whyWithoutEffect().isEmpty()).map(SettingReference::row);
    }

    private Stream<String> harmless() {
        return directives.stream().flatMap(directive -> directive.whyWithoutEffect().stream()
                .map(why -> row(directive) + " " + why + " |"));
    }

    private static String row(Directive<?> directive) {
        String names = Stream.concat(Stream.of(directive.name()), directive.alias().stream())
                .map(name -> "`" + name + "`").collect(Collectors.joining(", also "));
        String initial = directive.initialText().isEmpty() ? "" : "`" + directive.initialText() + "`";
        String change = directive.isImmutable() ? "fixed" : "can be set";
        return "| %s | %s | %s |".formatted(names, initial, directive.isSingular() ? "default only" : change);
    }

    private static String rows(Stream<String> rows) {
        return rows.map(row -> row + "\n").collect(Collectors.joining());
    }

    private String coming() {
        Set<String> here = new HashSet<>();
        directives.forEach(directive -> {
            here.add(directive.name());
            directive.alias().ifPresent(here::add);
        });
        return rows(coming.entrySet().stream().filter(room -> !here.containsAll(room.getValue())).map(room ->
                "| %s | %s |".formatted(room.getKey(), names(room.getValue(), here))));
    }

    private static String names(Collection<String> names, Set<String> here) {
        return names.stream().filter(name -> !here.contains(name)).map(name -> "`" + name + "`")
                .collect(Collectors.joining(" "));
    }
}
