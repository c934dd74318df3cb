package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.kit.Task;
import readis.protocol.Bytes;
import readis.storage.strings.StringValue;

/// Tasks 2 to 4 and part of task 5: one database, called directly, with a test policy.
///
/// Key `mortal` expires in 10 ms; key `eternal` has no deadline.
class GraveyardTest {

    private static final Bytes MORTAL = Bytes.of("mortal");
    private static final Bytes ETERNAL = Bytes.of("eternal");

    private final HandClock clock = new HandClock();
    private final List<String> heard = new ArrayList<>();
    private boolean mayBury = true;
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), new DeadlinePolicy() {
        @Override
        public boolean isDead(long deadline) {
            return clock.millis() > deadline;
        }

        @Override
        public boolean mayBury() {
            return mayBury;
        }

        @Override
        public boolean mayEvict() {
            return false;
        }
    });
    private final Database database = keyspace.databases().get(3);

    @BeforeEach
    void begin() {
        database.restore(MORTAL, StringValue.of(Bytes.of("x")));
        database.restore(ETERNAL, StringValue.of(Bytes.of("y")));
        database.setDeadline(MORTAL, HandClock.BEGINNING + 10);
        keyspace.listen(event -> heard.add(event.name() + " " + event.key()));
        keyspace.effects().listen(group -> group.forEach(effect ->
                heard.add("replay in " + effect.database() + ": " + ExpiryReportTest.normalized(effect).request())));
    }

    private void pass(long milliseconds) {
        clock.advance(Duration.ofMillis(milliseconds));
    }

    @Test
    @Task(2)
    void aKeyIsDeadWhenItsDeadlineHasPassed() {
        pass(10);
        assertThat(database.isDead(MORTAL)).as("at the deadline").isFalse();
        pass(1);
        assertThat(database.isDead(MORTAL)).as("after").isTrue();
        assertThat(database.size()).as("keys: asking buries nobody").isEqualTo(2);
        assertThat(database.volatileSize()).as("deadlines").isEqualTo(1);
        assertNothingIsReported();
        mayBury = false;
        assertThat(database.isDead(MORTAL)).as("when the policy forbids its deletion").isTrue();
    }

    private void assertNothingIsReported() {
        keyspace.effects().handOut();
        assertThat(heard).as("events and effects").isEmpty();
        assertThat(keyspace.deaths()).as("expiries").isZero();
        assertThat(keyspace.hits() + keyspace.misses()).as("hits and misses").isZero();
    }

    @Test
    @Task(2)
    void whoHasNoDeadlineNeverDies() {
        pass(1_000_000);
        assertThat(database.isDead(ETERNAL)).isFalse();
        assertThat(database.isDead(Bytes.of("nobody"))).isFalse();
        database.clearDeadline(MORTAL);
        assertThat(database.isDead(MORTAL)).as("when no key has a deadline").isFalse();
    }

    @Test
    @Task(3)
    void theDeadAreGoneWithTheirDeadlines() {
        pass(11);
        database.expire(MORTAL);
        assertThat(database.size()).as("keys").isEqualTo(1);
        assertThat(database.volatileSize()).as("deadlines").isZero();
    }

    @Test
    @Task(3)
    void replayHearsADelAndListenersHearOfADeath() {
        pass(11);
        database.expire(MORTAL);
        assertThat(heard).containsExactlyInAnyOrder("replay in 3: DEL mortal", "expired mortal");
    }

    @Test
    @Task(3)
    void deathsAreCounted() {
        pass(11);
        assertThat(keyspace.deaths()).isZero();
        database.expire(MORTAL);
        assertThat(keyspace.deaths()).isEqualTo(1);
    }

    @Test
    @Task(4)
    void theLivingAreFound() {
        assertThat(database.peek(MORTAL)).isPresent();
        assertThat(database.deadline(MORTAL)).contains(HandClock.BEGINNING + 10);
        pass(1_000_000);
        assertThat(database.peek(ETERNAL)).isPresent();
        assertThat(heard).isEmpty();
    }

    @Test
    @Task(4)
    void theDeadAreNotFoundAndBuriedOnTheSpot() {
        pass(11);
        assertThat(database.peek(MORTAL)).isEmpty();
        assertThat(database.size()).as("keys").isEqualTo(1);
        assertThat(heard).contains("expired mortal");
        assertThat(database.peek(MORTAL)).as("once more").isEmpty();
        assertThat(keyspace.deaths()).as("nobody dies twice").isEqualTo(1);
    }

    @Test
    @Task(4)
    void theDeadHaveNoDeadlineAndCannotBeRemoved() {
        pass(11);
        assertThat(database.deadline(MORTAL)).isEmpty();
        assertThat(database.remove(MORTAL)).as("was there to be removed").isFalse();
    }

    @Test
    @Task(4)
    void whereNobodyMayBeBuriedTheDeadAreHidden() {
        mayBury = false;
        pass(11);
        assertThat(database.peek(MORTAL)).isEmpty();
        assertThat(database.deadline(MORTAL)).isEmpty();
        assertThat(database.remove(MORTAL)).as("was there to be removed").isFalse();
        assertThat(database.size()).as("keys").isEqualTo(2);
        assertNothingIsReported();
        mayBury = true;
        assertThat(database.peek(MORTAL)).isEmpty();
        assertThat(database.size()).as("keys").isEqualTo(1);
    }

    @Test
    @Task(5)
    void aNewValueHasNoDeadline() {
        database.set(MORTAL, StringValue.of(Bytes.of("new")));
        assertThat(database.volatileSize()).as("deadlines").isZero();
        pass(1_000_000);
        assertThat(database.peek(MORTAL)).isPresent();
        assertThat(heard).doesNotContain("expired mortal");
    }

    @Test
    @Task(5)
    void aNewValueLivesWhereNobodyMayBeBuried() {
        mayBury = false;
        pass(11);
        database.set(MORTAL, StringValue.of(Bytes.of("new")));
        assertThat(heard).containsSubsequence("expired mortal", "new mortal");
        assertThat(database.volatileSize()).as("deadlines").isZero();
        assertThat(database.peek(MORTAL)).isPresent();
    }

    @Test
    @Task(5)
    void whoIsOverwrittenWhenDeadIsBuriedBefore() {
        pass(11);
        database.set(MORTAL, StringValue.of(Bytes.of("new")));
        assertThat(heard).containsSubsequence("expired mortal", "new mortal");
        assertThat(keyspace.deaths()).isEqualTo(1);
        assertThat(database.peek(MORTAL)).isPresent();
    }

    @Test
    @Task(5)
    void setStoresItsValueAndLeavesOtherKeysAlone() {
        for (Bytes key : List.of(ETERNAL, Bytes.of("missing"), MORTAL)) {
            assertThat(database.volatileSize()).as("deadlines before setting %s", key).isEqualTo(1);
            Value value = StringValue.of(Bytes.of("new"));
            database.set(key, value);
            assertThat(database.contents().value(key)).as("the value of %s", key).contains(value);
        }
        assertThat(keyspace.deaths()).as("expiries").isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "11, true", "11, false"})
    @Task(5)
    void aSnapshotSeesTheOldValueWithItsDeadline(long elapsed, boolean allowed) {
        mayBury = allowed;
        pass(elapsed);
        assertSnapshotSeesOldKey(() -> database.set(MORTAL, StringValue.of(Bytes.of("new"))));
    }

    /// A running snapshot saves a key at the first call of `beforeChange`.
    private void assertSnapshotSeesOldKey(Runnable change) {
        Optional<Value> old = database.contents().value(MORTAL);
        List<Optional<Value>> values = new ArrayList<>();
        List<Long> deadlines = new ArrayList<>();
        keyspace.guardBy((contents, key) -> {
            values.add(contents.value(key));
            deadlines.add(contents.deadline(key));
        });
        change.run();
        assertThat(deadlines).as("the deadline at each call of beforeChange").startsWith(HandClock.BEGINNING + 10);
        assertThat(values.getFirst()).as("the value at the first call of beforeChange").isEqualTo(old);
    }

    @Test
    @Task(2)
    void eachKeyIsJudgedByItsOwnCurrentDeadline() {
        for (long past : List.of(HandClock.BEGINNING - 1, HandClock.BEGINNING - (1L << 31), 0L, -1L, Long.MIN_VALUE)) {
            database.setDeadline(ETERNAL, past);
            assertThat(database.isDead(ETERNAL)).as("with the deadline %s", past).isTrue();
            assertThat(database.isDead(MORTAL)).as("another key").isFalse();
            assertThat(database.isDead(Bytes.of("missing"))).as("a missing key").isFalse();
            database.setDeadline(ETERNAL, HandClock.BEGINNING + (1L << 31));
            assertThat(database.isDead(ETERNAL)).as("with a new deadline").isFalse();
        }
        assertNothingIsReported();
    }

    @Test
    @Task(3)
    void everyExpiryIsReportedAndAffectsOnlyItsKey() {
        database.setDeadline(ETERNAL, HandClock.BEGINNING + 10);
        pass(11);
        for (int round = 1; round <= 3; round++) {
            heard.clear();
            database.expire(MORTAL);
            assertThat(heard).containsExactlyInAnyOrder("replay in 3: DEL mortal", "expired mortal");
            assertThat(keyspace.deaths()).as("expiries").isEqualTo(round);
            assertThat(database.contents().deadline(ETERNAL)).as("another deadline").isEqualTo(HandClock.BEGINNING + 10);
            database.restore(MORTAL, StringValue.of(Bytes.of("x")));
            database.setDeadline(MORTAL, HandClock.BEGINNING + 10);
        }
    }

    @Test
    @Task(3)
    void theMemoryOfTheValueNoLongerCounts() {
        database.erase(MORTAL);
        long without = database.weight();
        database.restore(MORTAL, StringValue.of(Bytes.of("x".repeat(1000))));
        database.setDeadline(MORTAL, HandClock.BEGINNING - 1);
        database.expire(MORTAL);
        assertThat(database.weight()).as("the database's memory in bytes").isEqualTo(without);
    }

    @Test
    @Task(3)
    void aSnapshotSeesTheKeyBeforeItIsDeleted() {
        pass(11);
        assertSnapshotSeesOldKey(() -> database.expire(MORTAL));
    }

    @Test
    @Task(4)
    void aLiveKeyIsFoundWhateverThePolicyAllows() {
        pass(10);
        for (boolean allowed : List.of(true, false)) {
            mayBury = allowed;
            assertThat(database.peek(MORTAL)).as("in its last millisecond, when mayBury() is %s", allowed).isPresent();
            assertThat(database.peek(ETERNAL)).as("without a deadline, when mayBury() is %s", allowed).isPresent();
            assertThat(database.peek(Bytes.of("missing"))).isEmpty();
        }
        assertThat(database.remove(MORTAL)).as("was there to be removed").isTrue();
        assertNothingIsReported();
    }

    @Test
    @Task(4)
    void everyAccessConsultsTheDeadlineAndThePolicy() {
        pass(11);
        for (int round = 1; round <= 2; round++) {
            mayBury = false;
            assertThat(database.peek(MORTAL)).isEmpty();
            assertThat(keyspace.deaths()).as("expiries while deletion is forbidden").isEqualTo(round - 1);
            mayBury = true;
            assertThat(database.peek(MORTAL)).isEmpty();
            assertThat(keyspace.deaths()).as("expiries once it is allowed").isEqualTo(round);
            database.restore(MORTAL, StringValue.of(Bytes.of("x")));
            assertThat(database.peek(MORTAL)).as("a new key of the same name").isPresent();
            database.setDeadline(MORTAL, HandClock.BEGINNING);
        }
    }

    /// After 10 ms the key is in its last millisecond.
    @ParameterizedTest
    @CsvSource({"10, true", "10, false", "11, true", "11, false"})
    @Task(5)
    void setDiscardsOnlyItsOwnDeadline(long elapsed, boolean allowed) {
        database.setDeadline(ETERNAL, HandClock.BEGINNING + 1000);
        mayBury = allowed;
        pass(elapsed);
        Value same = database.contents().value(MORTAL).orElseThrow();
        for (Value value : List.of(same, StringValue.of(Bytes.of("x")), StringValue.of(Bytes.of("new")))) {
            database.setDeadline(MORTAL, HandClock.BEGINNING + 10);
            heard.clear();
            database.set(MORTAL, value);
            keyspace.effects().handOut();
            assertThat(database.contents().value(MORTAL)).as("the value").contains(value);
            assertThat(database.volatileSize()).as("deadlines, of which one is another key's").isEqualTo(1);
            assertThat(database.contents().deadline(MORTAL)).as("the deadline").isEqualTo(Value.NEVER);
            assertThat(heard).filteredOn(line -> !line.equals("new mortal")).as("the reports of an expiry")
                    .hasSize(elapsed > 10 ? 2 : 0);
        }
        assertThat(keyspace.deaths()).as("expiries").isEqualTo(elapsed > 10 ? 3 : 0);
    }

    @Test
    @Task(5)
    void aMissingKeyIsNew() {
        database.set(Bytes.of("missing"), StringValue.of(Bytes.of("new")));
        keyspace.effects().handOut();
        assertThat(heard).containsExactly("new missing");
    }
}
