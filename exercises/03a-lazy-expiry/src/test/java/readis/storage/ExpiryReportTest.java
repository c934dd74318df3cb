package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import readis.kit.Task;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.strings.StringValue;

/// How an expiry is reported while a command runs. Tasks 4 and 5 are compared with your own `bury`.
class ExpiryReportTest {

    private static final int DATABASE = 3;
    private static final Bytes KEY = Bytes.ofLatin1("Key \u00ff");
    private static final Effect DEL = new Effect(DATABASE, Request.of(List.of(Bytes.of("DEL"), KEY)));
    private static final Effect COMMAND = new Effect(DATABASE, Request.of("THE-RUNNING-COMMAND"));

    /// @param sentEarly how many of the groups of effects went out before the command ended
    /// @param events all except `new`
    private record Report(List<List<Effect>> groups, int sentEarly, List<KeyspaceEvent> events, long expiries) {
    }

    private record Policy(boolean mayBury) implements DeadlinePolicy {
        @Override
        public boolean isDead(long deadline) {
            return deadline < HandClock.BEGINNING;
        }
    }

    @Test
    @Task(3)
    void theDelGoesOutWithTheEffectsOfAWrite() throws Throwable {
        Report report = reportOfWrite(true, ExpiryReportTest::bury);
        assertThat(report.sentEarly()).as("groups of effects that went out before the command ended").isZero();
        assertThat(report.groups()).as("the groups of effects").isEqualTo(List.of(List.of(DEL, COMMAND)));
    }

    @Test
    @Task(3)
    void aReadSendsOnlyTheDel() throws Throwable {
        Report report = report(true, ExpiryReportTest::bury);
        assertThat(report.groups()).as("the groups of effects").isEqualTo(List.of(List.of(DEL)));
        assertThat(report.events()).containsExactly(new KeyspaceEvent(KeyspaceEvent.Kind.EXPIRED, "expired", DATABASE, KEY));
    }

    @Test
    @Task(4)
    void anAccessReportsAsBuryDoes() throws Throwable {
        Report expected = report(true, ExpiryReportTest::bury);
        assertThat(report(true, database -> assertThat(database.peek(KEY)).isEmpty())).isEqualTo(expected);
        assertThat(report(true, database -> assertThat(database.deadline(KEY)).isEmpty())).isEqualTo(expected);
        assertThat(report(true, database -> assertThat(database.remove(KEY)).isFalse())).isEqualTo(expected);
        assertThat(reportOfWrite(true, database -> database.peek(KEY)))
                .isEqualTo(reportOfWrite(true, ExpiryReportTest::bury));
    }

    @Test
    @Task(5)
    void setReportsAsBuryDoes() throws Throwable {
        for (boolean mayBury : List.of(true, false)) {
            assertThat(reportOfWrite(mayBury, database -> database.set(KEY, StringValue.of(Bytes.of("new")))))
                    .as("when mayBury() is %s", mayBury).isEqualTo(reportOfWrite(true, ExpiryReportTest::bury));
        }
    }

    /// Calls the private method, because `expire` ends the group of effects, and its other callers need other tasks.
    /// If the solution has renamed it, it is reached through `setMortal`, which needs task 2.
    private static void bury(Database database) throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Database.class, MethodHandles.lookup());
        try {
            lookup.findVirtual(Database.class, "bury", MethodType.methodType(void.class, Bytes.class)).invoke(database, KEY);
        } catch (NoSuchMethodException _) {
            database.setMortal(KEY, StringValue.of(Bytes.of("new")), HandClock.BEGINNING + 1000);
        }
    }

    private static Report reportOfWrite(boolean mayBury, ThrowingConsumer<Database> command) throws Throwable {
        return report(mayBury, database -> {
            command.accept(database);
            database.changedQuietly();
        });
    }

    /// With the command's name in upper case, because a replica accepts any case.
    static Effect normalized(Effect effect) {
        List<Bytes> words = new ArrayList<>(effect.request().words());
        words.set(0, Bytes.of(words.getFirst().toString().toUpperCase(Locale.ROOT)));
        return new Effect(effect.database(), Request.of(words), effect.audience());
    }

    /// Runs `command` on a new database in which [#KEY] has expired.
    private static Report report(boolean mayBury, ThrowingConsumer<Database> command) throws Throwable {
        Keyspace keyspace = new Keyspace(new SipHash(1, 2), new Policy(mayBury));
        Database database = keyspace.databases().get(DATABASE);
        database.restore(KEY, StringValue.of(Bytes.of("old")));
        database.setDeadline(KEY, HandClock.BEGINNING - 1000);
        List<List<Effect>> groups = new ArrayList<>();
        List<KeyspaceEvent> events = new ArrayList<>();
        keyspace.effects().listen(group -> groups.add(group.stream().map(ExpiryReportTest::normalized).toList()));
        keyspace.listen(events::add);

        keyspace.effects().begin();
        command.accept(database);
        int sentEarly = groups.size();
        keyspace.effects().end(DATABASE, COMMAND.request());

        events.removeIf(event -> event.kind() == KeyspaceEvent.Kind.NEW);
        return new Report(groups, sentEarly, events, keyspace.deaths());
    }

    @Test
    @Task(3)
    void aCommandMayMeetSeveralExpiriesAfterItHasWritten() throws Throwable {
        Report report = report(true, database -> {
            database.changedQuietly();
            bury(database);
            database.restore(KEY, StringValue.of(Bytes.of("old")));
            database.setDeadline(KEY, HandClock.BEGINNING - 1000);
            bury(database);
        });
        assertThat(report.groups()).as("the groups of effects").isEqualTo(List.of(List.of(DEL, DEL, COMMAND)));
        assertThat(report.events()).as("the events").hasSize(2);
        assertThat(report.expiries()).as("expiries").isEqualTo(2);
    }
}
