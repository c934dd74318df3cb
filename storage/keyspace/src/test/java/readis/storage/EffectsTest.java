package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Request;

class EffectsTest {

    private final Effects effects = new Effects();
    private final List<String> received = new ArrayList<>();

    /// The expired keys that SCAN finds are deleted independently, except inside a transaction.
    @Test
    void deadKeysAreGroupsOfTheirOwnUnlessACommandRunsInside() {
        effects.listen(group -> received.add(String.valueOf(group.size())));
        accessTwoExpiredKeys();
        effects.begin();
        accessTwoExpiredKeys();
        effects.end(0, Request.of("EXEC"));
        assertThat(received).containsExactly("1", "1", "2");
    }

    private void accessTwoExpiredKeys() {
        effects.begin();
        effects.also(0, Request.of("DEL", "a"));
        effects.also(0, Request.of("DEL", "b"));
        effects.separate();
        effects.end(0, Request.of("SCAN", "0"));
    }

    @Test
    void whatACommandLeftHalfDoneIsNotHandedOut() {
        effects.listen(group -> received.addAll(group.stream().map(effect -> effect.request().name().toString()).toList()));
        effects.begin();
        effects.changed(1);
        effects.end(0, Request.of("SET", "a", "1"));
        effects.begin();
        effects.changed(1);
        effects.also(0, Request.of("DEL", "b"));
        effects.abandon();
        effects.end(0, Request.of("RENAME", "a", "b"));
        assertThat(received).containsExactly("SET");
    }
}
