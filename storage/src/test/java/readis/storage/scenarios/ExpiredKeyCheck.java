package readis.storage.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.seed.Seed;
import readis.storage.Effect;

/// Checks that an expired key is treated as missing (STO-6, EXP-1). A scenario runs on two servers, and the test removes
/// each key from the second as soon as it expires. Both must give the same replies, and keep the same live data.
public final class ExpiredKeyCheck {

    /// Requests that change other keys than their rows declare: whole databases, or the second of two STORE targets.
    private static final Pattern UNDECLARED_KEYS = Pattern.compile("(?i)^SWAPDB|^FLUSH| STORE.* STORE");
    private static final int MAX_KEYS_SHOWN = 10;

    private final ScenarioServer server;
    private final ScenarioServer reference;
    private final boolean checksEffects;
    private final long seed = Seed.random().nextLong();

    private ExpiredKeyCheck(Supplier<ScenarioServer> servers, boolean checksEffects) {
        this.server = servers.get();
        this.reference = servers.get();
        this.checksEffects = checksEffects;
    }

    public static ExpiredKeyCheck of(Supplier<ScenarioServer> servers) {
        return new ExpiredKeyCheck(servers, false);
    }

    /// Also checks that an expired key's DEL precedes the other effects on it.
    public static ExpiredKeyCheck withEffects(Supplier<ScenarioServer> masters) {
        return new ExpiredKeyCheck(masters, true);
    }

    public void check(List<String> scenario) {
        server.reset();
        reference.reset();
        boolean hasAnyExpired = false;
        for (String line : scenario) {
            Set<String> expired = server.expiredKeys();
            server.seed(seed);
            reference.seed(seed);
            if (expired.isEmpty()) {
                server.run(line);
                reference.run(line);
            } else {
                hasAnyExpired = true;
                checkLine(line, expired);
            }
        }
        Scenarios.cover("a command runs while a key has expired", hasAnyExpired, 40);
    }

    private void checkLine(String line, Set<String> expired) {
        expired.forEach(key -> reference.keyspace().databases().get(databaseOf(key)).erase(nameOf(key)));
        server.conversation().heardEffects();
        checkReply(line, expired);
        assertThat(server.liveData()).as("the data after %s, as if the expired %s were missing", line, describe(expired))
                .isEqualTo(reference.liveData());
        if (checksEffects && !UNDECLARED_KEYS.matcher(line).find()) {
            List<Effect> effects = server.conversation().heardEffects().stream().flatMap(List::stream).toList();
            expired.forEach(key -> checkDelComesFirst(line, key, effects));
        }
    }

    private void checkReply(String line, Set<String> expired) {
        Reply actual = server.run(line);
        Reply expected = reference.run(line);
        List<String> hidden = expired.stream().filter(key -> databaseOf(key) == server.selectedDatabase())
                .map(key -> nameOf(key).toString()).toList();
        String subject = "the reply to " + line + ", when " + describe(expired) + " expired";
        switch (expected) {
            case Reply.Int(long live) when line.equals("DBSIZE") ->
                    assertThat(ReplyText.of(actual)).as(subject).isEqualTo(String.valueOf(live + hidden.size()));
            case Reply.Array _ when line.startsWith("KEYS") ->
                    assertThat(names(actual)).as(subject).isEqualTo(names(expected));
            case Reply.Array _ when line.startsWith("SCAN") ->
                    assertThat(names(((Reply.Array) actual).items().getLast())).as(subject).noneMatch(hidden::contains);
            case Reply.Bulk _ when line.equals("RANDOMKEY") ->
                    assertThat(ReplyText.of(actual)).as(subject).isIn(names(reference.run("KEYS *")));
            default -> assertThat(ReplyText.of(actual)).as(subject).isEqualTo(ReplyText.of(expected));
        }
    }

    /// A command that only deletes its destination needs no DEL for it, as it does not look it up.
    private void checkDelComesFirst(String line, String key, List<Effect> effects) {
        Effect del = new Effect(databaseOf(key), Request.of(List.of(Bytes.of("DEL"), nameOf(key))));
        boolean spansDatabases = line.startsWith("MOVE") || line.startsWith("COPY");
        List<Effect> onKey = effects.stream().filter(effect -> isOn(effect, key)).toList();
        boolean isStored = server.keyspace().databases().get(del.database()).contents().value(nameOf(key)).isPresent();
        boolean isUsed = isStored && !onKey.isEmpty() && !spansDatabases;
        boolean isDeletedByLookup = !isStored && onKey.isEmpty();
        if (isUsed || isDeletedByLookup || onKey.contains(del) || server.liveKeys().contains(key)) {
            assertThat(ReplayCheck.describe(onKey)).as("the effects of %s on the expired %s", line, key)
                    .startsWith(ReplayCheck.describe(List.of(del)).getFirst());
        }
    }

    private boolean isOn(Effect effect, String key) {
        Request request = effect.request();
        return effect.database() == databaseOf(key) && server.conversation().table().find(request).orElseThrow().keys()
                .stream().flatMap(spec -> spec.positions(request).orElse(List.of()).stream())
                .anyMatch(position -> request.word(position).equals(nameOf(key)));
    }

    private static String describe(Set<String> keys) {
        return keys.size() > MAX_KEYS_SHOWN ? keys.size() + " keys" : keys.toString();
    }

    private static List<String> names(Reply keys) {
        return ((Reply.Array) keys).items().stream().map(ReplyText::of).sorted().toList();
    }

    private static int databaseOf(String key) {
        return Integer.parseInt(key.substring(0, key.indexOf(':')));
    }

    private static Bytes nameOf(String key) {
        return Bytes.ofLatin1(key.substring(key.indexOf(':') + 1));
    }
}
