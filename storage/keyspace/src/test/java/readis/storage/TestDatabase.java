package readis.storage;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;

/// A keyspace with commands and a test clock, for the modules below the dispatcher. There is no gate but the arity check.
///
///     TestDatabase database = new TestDatabase().given("SET a 1 PX 10");
///     database.advance(11);
///     assertThat(database.execute("GET a"))
///             .isEqualTo(new Outcome(Reply.NULL, List.of("x expired a"), List.of("DEL a"), 0));
///
/// A command line is split at single spaces. [Combinations] enumerates such lines.
public final class TestDatabase {

    /// The time at which the clock starts, in Unix ms. It is a whole second.
    public static final long START = HandClock.BEGINNING;

    private final Conversation conversation;
    private final Session session = new Session(1, true);
    private final List<String> events = new ArrayList<>();

    /// Has the commands of the module under test: see [Fixture].
    public TestDatabase() {
        this(Rooms.STORAGE);
    }

    public TestDatabase(Rooms commands) {
        this(new Conversation(commands));
    }

    /// @param policy decides, given the test clock, when a key has expired and whether it may be deleted
    public TestDatabase(Rooms commands, Function<InstantSource, DeadlinePolicy> policy) {
        this(new Conversation(commands, policy));
    }

    private TestDatabase(Conversation conversation) {
        this.conversation = conversation;
        conversation.keyspace().listen(event -> events.add(describe(event)));
    }

    /// Has the commands of the module under test and these settings: name, value, name, value, ...
    public static TestDatabase withSettings(String... settings) {
        return new TestDatabase(Rooms.storageWith(List.of(settings)));
    }

    /// A database in which no key expires by itself, to [#replay] the effects of another one.
    public static TestDatabase replica(Rooms commands) {
        return new TestDatabase(commands, _ -> _ -> false);
    }

    /// Runs commands that set up a test.
    ///
    /// @throws AssertionError if one of them replies with an error
    public TestDatabase given(String... lines) {
        for (String line : lines) {
            if (run(line) instanceof Reply.Error(Bytes text)) {
                throw new AssertionError(line + ": " + text);
            }
        }
        return this;
    }

    public Reply run(String line) {
        return conversation.ask(session, request(line));
    }

    /// Runs a command and returns its reply on one line: see [ReplyText].
    public String text(String line) {
        return ReplyText.of(run(line));
    }

    /// Runs a command and returns its reply, events, effects and number of changes.
    public Outcome execute(String line) {
        return execute(session, request(line));
    }

    /// The same for any client, and for words that are empty, binary or contain spaces.
    public Outcome execute(Session client, Request request) {
        events.clear();
        conversation.heardEffects();
        long changesBefore = keyspace().effects().changes();
        Reply reply = conversation.ask(client, request);
        List<String> effects = conversation.heardEffects().stream().flatMap(List::stream)
                .map(effect -> prefix(effect.database()) + effect.request()).toList();
        return new Outcome(reply, List.copyOf(events), effects, keyspace().effects().changes() - changesBefore);
    }

    /// Applies the effects that `master` has produced since its last [#execute] returned, or since the last replay.
    /// Run its commands with [#run], because `execute` consumes the effects.
    public void replay(TestDatabase master) {
        master.conversation.heardEffects().forEach(conversation::replay);
    }

    /// The bytes of a string, or a fingerprint of any other value, in database 0. Does not delete an expired key.
    public Optional<String> value(String key) {
        return conversation.holds(key).map(held -> held.value().toString());
    }

    /// When a key of database 0 expires, in Unix ms. Does not delete an expired key.
    public Optional<Long> expiresAt(String key) {
        return conversation.holds(key).flatMap(Conversation.Held::deadline);
    }

    /// Gives an existing key of database 0 a TTL, for modules that have no EXPIRE command.
    public TestDatabase expireIn(String key, long milliseconds) {
        keyspace().databases().getFirst().setDeadline(Bytes.of(key), now() + milliseconds);
        return this;
    }

    public TestDatabase advance(long milliseconds) {
        conversation.pass(milliseconds);
        return this;
    }

    /// The time in Unix ms.
    public long now() {
        return conversation.clock().millis();
    }

    public Keyspace keyspace() {
        return conversation.keyspace();
    }

    public CommandTable commands() {
        return conversation.table();
    }

    /// The client that [#run] uses.
    public Session session() {
        return session;
    }

    private static Request request(String line) {
        return Request.of(line.split(" "));
    }

    private static String describe(KeyspaceEvent event) {
        char letter = event.kind() == KeyspaceEvent.Kind.UNTOLD ? '-' : event.kind().letter();
        return letter + " " + event.name() + " " + prefix(event.database()) + event.key();
    }

    private static String prefix(int database) {
        return database == 0 ? "" : database + ":";
    }
}
