package readis.docs;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.command.Directive;
import readis.server.Server;

/// The page `docs/manual/settings.md`: every directive of the server.
final class SettingReference {

    private final List<Directive<?>> directives;

    SettingReference(Server house) {
        this.directives = house.directives().stream().sorted(Comparator.<Directive<?>, String>comparing(Directive::name))
                .toList();
    }

    String page() {
        return GeneratedPage.NOTE + """


                # Settings

                This page lists the server's configuration options and their default values.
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
                %s""".formatted(rows(working()), rows(harmless()));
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
}
