package readis.server.config;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Directive;

/// The directives that take one line per item, such as `user`, `loadmodule` and `sentinel`, while a YAML file is rewritten.
/// Each line becomes one entry, so their keys repeat.
final class RepeatedDirectives {

    private final Set<String> names = new HashSet<>();
    private final List<ConfigurationLine> current = new ArrayList<>();
    private final List<ConfigurationLine> missing = new ArrayList<>();

    RepeatedDirectives(Collection<Directive<?>> directives) {
        String implied = impliedDefaultUser(directives);
        for (Directive<?> directive : directives.stream().filter(Directive::isOnlyInFiles).toList()) {
            names.add(directive.name().split(" ", -1)[0]);
            for (Directive.Line line : directive.lines()) {
                current.add(parse(directive, line));
                if (line.needed() && !line.text().replace(" sanitize-payload", "").equals(implied)) {
                    missing.add(current.getLast());
                }
            }
        }
    }

    /// The error does not quote the line, which may hold a secret.
    private static ConfigurationLine parse(Directive<?> directive, Directive.Line line) {
        ConfigurationLine parsed = ConfigurationLine.ofText("", line.text());
        parsed.fault().ifPresent(fault -> {
            throw new ConfigurationException("Rewriting config file: '%s': %s".formatted(directive.name(), fault));
        });
        return parsed;
    }

    /// The line that only restates `requirepass`. It is left out, because it would override a later edit of the password.
    private static String impliedDefaultUser(Collection<Directive<?>> directives) {
        String password = directives.stream().filter(directive -> directive.name().equals("requirepass"))
                .map(Directive::text).findFirst().orElse("");
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(SurrogateEscape.encode(password).toArray());
            return "user default on %s ~* &* +@all".formatted(
                    password.isEmpty() ? "nopass" : "#" + HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException required) {
            throw new IllegalStateException(required);
        }
    }

    boolean has(String name) {
        return names.contains(name);
    }

    /// Whether an existing entry is up to date. If so, it is no longer [missing][#missing()].
    boolean keep(String name, List<String> values) {
        missing.removeIf(line -> line.sets(name) && line.values().equals(values));
        return current.removeIf(line -> line.sets(name) && line.values().equals(values));
    }

    /// The lines that have no entry yet.
    List<ConfigurationLine> missing() {
        return List.copyOf(missing);
    }
}
