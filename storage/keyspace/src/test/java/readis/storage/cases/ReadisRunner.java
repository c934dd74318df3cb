package readis.storage.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.Wire;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;
import readis.storage.ChangeGuard;
import readis.storage.Conversation;
import readis.storage.Conversation.Held;
import readis.storage.Database;
import readis.storage.DeadlinePolicy;
import readis.storage.Effect;
import readis.storage.HeapWalk;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Rooms;
import readis.storage.Value;

/// Runs the cases of one row on Readis, and checks in each the laws that Redis cannot judge: replay on a replica whose
/// clock is ahead (STO-7), errors that change nothing (STO-8), event classes (STO-9), memory accounting (STO-80), and that
/// a running snapshot gets each key before it changes.
final class ReadisRunner implements KeyspaceListener {

    private static final List<String> KEYS = List.of("a", "b", "c");
    private static final Request RESET = Request.of("DEL", "a", "b", "c");
    private static final long REPLICA_CLOCK_SKEW = 3_600_000;
    private static final DeadlinePolicy NEVER_EXPIRES = new DeadlinePolicy() {
        @Override
        public boolean isDead(long deadline) {
            return false;
        }

        @Override
        public boolean killsAtOnce() {
            return false;
        }
    };

    private final Row row;
    private final char eventClass;
    private final Conversation master;
    private final Conversation replica;
    private final Session client = new Session(1, true);
    private final List<String> events = new ArrayList<>();
    private final Map<String, Map<String, Optional<Held>>> initialContents = new HashMap<>();

    /// @param standIns more commands that the module's table needs
    ReadisRunner(Row row, KeyspaceEvent.Kind kind, Rooms standIns) {
        List<String> settings = row.settings().entrySet().stream()
                .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue())).toList();
        Rooms commands = StandIns.addedTo(Rooms.storageWith(settings)).and(standIns);
        this.row = row;
        this.eventClass = kind.letter();
        this.master = new Conversation(commands);
        this.replica = new Conversation(commands, _ -> NEVER_EXPIRES);
        replica.pass(REPLICA_CLOCK_SKEW);
        master.keyspace().listen(this);
        client.allowBlocking(false);
    }

    @Override
    public void on(KeyspaceEvent event) {
        if (event.kind() != KeyspaceEvent.Kind.UNTOLD) {
            char expected = switch (event.name()) {
                case "new" -> 'n';
                case "del" -> 'g';
                default -> eventClass;
            };
            boolean isRight = event.kind().letter() == expected;
            events.add(event.name() + " " + event.key() + (isRight ? "" : " in the class " + event.kind()));
        }
    }

    @Override
    public void onMiss(int database, Bytes key) {
        events.add("keymiss " + key);
    }

    Result run(Case tried) {
        try {
            return runChecked(tried);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(tried + ": " + failure.getMessage(), failure);
        }
    }

    private Result runChecked(Case tried) {
        List<List<Effect>> setup = setUp(tried.state());
        Map<String, Optional<Held>> before = initialContents.computeIfAbsent(tried.state().name(), _ -> contents(master));
        client.speak(tried.version());
        long changesBefore = master.keyspace().effects().changes();
        Map<String, Optional<Held>> snapshot = new HashMap<>();
        copyOnWrite(snapshot);
        Reply reply = run(tried.command());
        master.keyspace().guardBy(ChangeGuard.NONE);
        long changes = master.keyspace().effects().changes() - changesBefore;
        List<String> published = List.copyOf(events);

        List<List<Effect>> groups = master.heardEffects();
        Map<String, Optional<Held>> after = contents(master);
        if (changes == 0) {
            assertThat(groups).as("effects without a change").isEmpty();
            assertThat(after).as("the keys without a change").isEqualTo(before);
        } else {
            assertThat(reply).as("the reply to a change").isNotInstanceOf(Reply.Error.class);
            assertThat(groups).as("effect groups").hasSize(1);
            assertThat(replay(setup, groups.getFirst())).as("the replica after %s", groups).isEqualTo(after);
            after.forEach(snapshot::putIfAbsent);
            assertThat(snapshot).as("a snapshot that began before the command").isEqualTo(before);
            checkMemoryAccounting();
        }
        return new Result(reply, published, changes, row.observations().stream().map(this::run).toList(),
                master.clock().millis());
    }

    /// Returns the effects that lead to the state.
    private List<List<Effect>> setUp(Case.State state) {
        master.ask(RESET);
        master.heardEffects();
        for (Line line : state.setup()) {
            if (master.ask(line.request()) instanceof Reply.Error(Bytes text)) {
                throw new AssertionError(line.text() + ": " + text);
            }
        }
        master.heardEvents();
        events.clear();
        return master.heardEffects();
    }

    /// Saves each key that is about to change, as a running BGSAVE does.
    private void copyOnWrite(Map<String, Optional<Held>> snapshot) {
        master.keyspace().guardBy((_, key) -> {
            // Reading the key calls this guard again, so the key is entered first.
            if (snapshot.putIfAbsent(key.toString(), Optional.empty()) == null) {
                snapshot.put(key.toString(), master.holds(0, key));
            }
        });
    }

    /// Returns the reply as a client decodes it.
    private Reply run(Line line) {
        Reply reply = master.ask(client, line.request());
        return Wire.hear(Wire.replyDecoder(), Wire.encode(reply, client.version())).values().getFirst();
    }

    /// Returns what the replica holds afterwards.
    private Map<String, Optional<Held>> replay(List<List<Effect>> setup, List<Effect> group) {
        for (Effect effect : group) {
            Command command = replica.table().find(effect.request()).orElseThrow();
            assertThat(command.has(CommandFlag.BLOCKING)).as("%s may block", effect).isFalse();
        }
        replica.ask(RESET);
        setup.forEach(replica::replay);
        replica.replay(group);
        replica.heardEffects();
        replica.heardEvents();
        return contents(replica);
    }

    private static Map<String, Optional<Held>> contents(Conversation server) {
        return KEYS.stream().collect(Collectors.toMap(key -> key, server::holds));
    }

    private void checkMemoryAccounting() {
        Database database = master.keyspace().databases().getFirst();
        List<Value> values = KEYS.stream().flatMap(key -> database.peek(Bytes.of(key)).stream()).toList();
        assertThat(database.weight() - database.tableWeight()).as("the accounted size of all values")
                .isEqualTo(values.stream().mapToLong(Value::weight).sum());
        for (Value value : values) {
            // A stream ID that occurs in several places may be one object or several.
            long tolerance = value.type().equals("stream") ? 144 + value.weight() / 10 : 0;
            assertThat(value.weight()).as("the size of a %s", value.encoding())
                    .isCloseTo(HeapWalk.of(value), within(tolerance));
        }
    }
}
