package readis.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.command.Directive;
import readis.server.process.Log;

/// Several settings that change together or not at all (law SRV-5; Redis: `configSetCommand`).
///
/// All values are set first and applied afterwards, so a new port and a new address are bound together. Any failure rolls
/// all of them back.
final class SettingsChange {

    private static final Log LOG = Log.of(SettingsChange.class);

    /// Which setting could not change, and why.
    record Refusal(Directive<?> directive, String reason) {
    }

    private final List<Directive<?>> directives;
    private final List<String> before;

    SettingsChange(List<Directive<?>> directives) {
        this.directives = directives;
        this.before = directives.stream().map(Directive::text).toList();
    }

    /// Sets each directive to its text, or changes nothing and returns the first failure.
    Optional<Refusal> make(List<String> texts) {
        for (int i = 0; i < directives.size(); i++) {
            try {
                directives.get(i).take(texts.get(i));
            } catch (IllegalArgumentException refused) {
                takeBack();
                return Optional.of(new Refusal(directives.get(i), refused.getMessage()));
            }
        }
        return apply();
    }

    private Optional<Refusal> apply() {
        List<Directive<?>> applied = new ArrayList<>();
        for (Directive<?> directive : changed()) {
            applied.add(directive);
            try {
                directive.apply();
            } catch (IllegalArgumentException refused) {
                LOG.warning("Failed applying new configuration. Possibly related to new {} setting. Restoring previous "
                        + "settings.", directive.name());
                takeBack();
                applied.forEach(SettingsChange::restore);
                return Optional.of(new Refusal(directive, refused.getMessage()));
            }
        }
        return Optional.empty();
    }

    private List<Directive<?>> changed() {
        List<Directive<?>> changed = new ArrayList<>(directives);
        changed.removeIf(directive -> !directive.isAlwaysApplied()
                && directive.text().equals(before.get(directives.indexOf(directive))));
        return changed;
    }

    private void takeBack() {
        for (int i = 0; i < directives.size(); i++) {
            directives.get(i).take(before.get(i));
        }
    }

    private static void restore(Directive<?> directive) {
        try {
            directive.apply();
        } catch (IllegalArgumentException refused) {
            LOG.warning("Failed restoring the previous {} setting: {}", directive.name(), refused.getMessage());
        }
    }
}
