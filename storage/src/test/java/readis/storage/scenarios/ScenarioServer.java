package readis.storage.scenarios;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;
import readis.protocol.command.Spelling;
import readis.seed.Seed;
import readis.storage.Conversation;
import readis.storage.Database;
import readis.storage.DeadlinePolicy;
import readis.storage.HandClock;
import readis.storage.HiddenExpiry;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.storage.Value;
import readis.storage.lists.ListValue;
import readis.storage.sets.SetValue;
import readis.storage.sortedsets.SortedSet;

/// A keyspace with all data types that runs the lines of a scenario. Building its command table takes longer than most
/// scenarios, so a property with many tries keeps its servers and [resets][#reset] them.
public final class ScenarioServer {

    public static final String REHASH = "-- the timer continues rehashing --";
    /// PEXPIREAT and PERSIST, for tests below the module `expiration`.
    public static final Rooms TTL_STAND_INS = (keyspace, _) -> List.of(
            Command.named("pexpireat").syntax("key time")
                    .runs((session, request) -> changeTtl(keyspace.of(session), request)),
            Command.named("persist").syntax("key").runs((session, request) -> changeTtl(keyspace.of(session), request)));

    private static final Pattern TIME_PASSES = Pattern.compile("-- (\\d+) ms pass --");

    /// What a key holds.
    ///
    /// @param deadline in Unix ms, or [Value#NEVER]
    public record Stored(String type, Bytes content, long deadline) {
        @Override
        public String toString() {
            return type + " " + Spelling.escaped(content) + (deadline == Value.NEVER ? "" : " until " + deadline);
        }
    }

    private final Map<String, Directive<?>> settings = new TreeMap<>();
    private final Map<String, Runnable> events = new HashMap<>();
    private final Random random = new Random(Seed.random().nextLong());
    private final Session client;
    private final Conversation conversation;

    private ScenarioServer(Rooms more, Function<InstantSource, DeadlinePolicy> policy, SipHash hashing, Session client) {
        Rooms dataTypes = (keyspace, clock) -> {
            Storage storage = new Storage(keyspace, clock, random, () -> Rooms.LONGEST_STRING, () -> { });
            addSettings(storage.directives());
            addEvent(REHASH, storage::tick);
            return storage.commands();
        };
        this.client = client;
        this.conversation = new Conversation(dataTypes.and(more), policy, hashing, client);
        client.allowBlocking(false);
    }

    /// @param more the commands besides those of storage
    public ScenarioServer(Rooms more, Function<InstantSource, DeadlinePolicy> policy) {
        this(more, policy, new SipHash(1, 2), new Session(1, true));
    }

    public static ScenarioServer master(Rooms more) {
        return new ScenarioServer(more, clock -> deadline -> clock.millis() > deadline);
    }

    /// A server with another hash seed, in which only a replayed DEL deletes an expired key.
    static ScenarioServer forReplay(Rooms more) {
        InstantSource beforeAllDeadlines = InstantSource.fixed(Instant.EPOCH);
        return new ScenarioServer(more, _ -> new HiddenExpiry(beforeAllDeadlines), new SipHash(3, 4), Session.forReplay());
    }

    public void addSettings(List<Directive<?>> directives) {
        directives.forEach(directive -> settings.put(directive.name(), directive));
    }

    public void addEvent(String line, Runnable action) {
        events.put(line, action);
    }

    /// Deletes all keys, and restores the clock, the settings and the selected database.
    public void reset() {
        keyspace().clear();
        conversation.pass(HandClock.BEGINNING - now());
        settings.values().stream().filter(setting -> !setting.isDefault())
                .forEach(setting -> setting.set(setting.initialText()));
        client.select(0);
        conversation.heardEffects();
        conversation.heardEvents();
    }

    /// Servers with the same seed make the same random choices, as in SPOP.
    void seed(long seed) {
        random.setSeed(seed);
    }

    /// Returns the reply to the line's last command, or OK for an event or a setting.
    public Reply run(String line) {
        Matcher time = TIME_PASSES.matcher(line);
        Reply reply = Reply.OK;
        if (time.matches()) {
            conversation.pass(Long.parseLong(time.group(1)));
        } else if (isEvent(line)) {
            events.get(line).run();
        } else if (line.startsWith("CONFIG SET ")) {
            String[] words = line.split(" ", -1);
            settings.get(words[2]).set(words[3]);
        } else {
            for (String command : Scenarios.expanded(line)) {
                reply = conversation.ask(Request.of(InlineWords.split(Bytes.of(command)).orElseThrow()));
            }
        }
        return reply;
    }

    /// Runs a line, and returns its reply as text.
    public String text(String line) {
        return ReplyText.of(run(line));
    }

    public static boolean isEvent(String line) {
        return line.startsWith("--");
    }

    /// The keys that have expired but are not deleted yet. Keys are named with their database, as in `0:a`.
    public Set<String> expiredKeys() {
        return collect(deadline -> deadline < now(), (_, key) -> key).keySet();
    }

    public Set<String> liveKeys() {
        return collect(deadline -> deadline >= now(), (_, key) -> key).keySet();
    }

    public Map<String, Stored> liveData() {
        return collect(deadline -> deadline >= now(), this::stored);
    }

    /// Includes expired keys that are not deleted yet.
    public Map<String, Stored> data() {
        return collect(_ -> true, this::stored);
    }

    private <T> Map<String, T> collect(LongPredicate hasDeadline, BiFunction<Database, Bytes, T> describe) {
        Map<String, T> found = new TreeMap<>();
        for (Database database : keyspace().databases()) {
            if (database.size() > 0) {
                List<Bytes> keys = new ArrayList<>();
                database.forEach((key, _) -> keys.add(key));
                for (Bytes key : keys) {
                    if (hasDeadline.test(database.contents().deadline(key))) {
                        found.put(database.index() + ":" + key.toLatin1(), describe.apply(database, key));
                    }
                }
            }
        }
        return found;
    }

    private Stored stored(Database database, Bytes key) {
        Value value = database.contents().value(key).orElseThrow();
        List<String> parts = new ArrayList<>();
        switch (value) {
            case ListValue list -> list.forEach(0, list.size(), false, element -> parts.add(element.toLatin1()));
            case SetValue set -> {
                set.forEach(member -> parts.add(member.toLatin1()));
                Collections.sort(parts);
            }
            // Adding 0 turns a score of -0 into 0, as a listpack does.
            case SortedSet set -> set.forEach(set.ranks(), false, (member, score) -> parts.add(member + "=" + (score + 0)));
            default -> parts.add(conversation.holds(database.index(), key).orElseThrow().value().toLatin1());
        }
        return new Stored(value.type(), Bytes.ofLatin1(String.join(" ", parts)), database.contents().deadline(key));
    }

    public Conversation conversation() {
        return conversation;
    }

    public Keyspace keyspace() {
        return conversation.keyspace();
    }

    public long now() {
        return conversation.clock().millis();
    }

    public int selectedDatabase() {
        return client.database();
    }

    private static Reply changeTtl(Database database, Request request) {
        Bytes key = request.word(1);
        if (database.find(key).isEmpty()) {
            return Reply.flag(false);
        }
        if (request.name().equalsIgnoreCase("persist")) {
            database.clearDeadline(key);
        } else {
            database.setDeadline(key, Long.parseLong(request.word(2).toString()));
        }
        database.changedQuietly();
        return Reply.flag(true);
    }
}
