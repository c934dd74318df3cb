package readis.observability;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.storage.Database;
import readis.storage.Effect;
import readis.storage.Effects;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.TableLookup;
import readis.storage.Value;

/// Records what each part of the server does for one request, and builds XRAY's reply.
///
/// It listens to the keyspace only while the request runs. Only the first 64 steps of each kind are kept, since a command
/// may look up a million keys.
///
/// Owned by the command thread.
public final class RequestTrace implements KeyspaceListener, Effects.Listener, TableLookup.Listener {

    private static final int MAX_STEPS = 64;
    private static final int LONGEST_WORD = 128;

    /// The timed phases of a request, in order.
    public enum Part { READ, GATES, COMMAND, PROPAGATE, WRITE }

    /// A gate that checked the request.
    private record GateStep(String name, boolean passes, long nanos) {
    }

    /// A keyspace event or a key miss.
    private record Event(String name, Bytes key) {
    }

    /// The first steps of one kind, and their total number. They are formatted later, outside the timed phases.
    private static final class Steps<T> {
        private final List<T> first = new ArrayList<>();
        private long count;

        void add(T step) {
            count++;
            if (first.size() < MAX_STEPS) {
                first.add(step);
            }
        }

        /// The total is reported only if steps were dropped.
        void report(String name, Function<T, Reply> form, List<Reply.Entry> entries) {
            entries.add(Reply.entry(name, new Reply.Array(first.stream().map(form).toList())));
            if (count > first.size()) {
                entries.add(Reply.entry(name + "-count", Reply.integer(count)));
            }
        }
    }

    private final Database database;
    private final TraceFilter filter;
    private final Steps<GateStep> gates = new Steps<>();
    private final Steps<TableLookup> lookups = new Steps<>();
    private final Steps<Bytes> keys = new Steps<>();
    private final Steps<Event> events = new Steps<>();
    private final Steps<Effect> effects = new Steps<>();
    private final Map<Part, Long> nanos = new EnumMap<>(Part.class);

    /// @param database the database in which the request runs
    public RequestTrace(Database database, TraceFilter filter) {
        this.database = database;
        this.filter = filter;
    }

    /// Observes `keyspace` until [#leave].
    public void enter(Keyspace keyspace) {
        keyspace.listen(this);
        keyspace.effects().listen(this);
        keyspace.hashing().tracer().listen(this);
    }

    /// Stops observing.
    public void leave(Keyspace keyspace) {
        keyspace.hashing().tracer().removeListener(this);
        keyspace.effects().removeListener(this);
        keyspace.removeListener(this);
    }

    /// Records a gate's verdict and its duration in ns.
    public void gate(String name, boolean passes, long took) {
        gates.add(new GateStep(name, passes, took));
        took(Part.GATES, took);
    }

    /// Adds `took` ns to a phase.
    public void took(Part part, long took) {
        nanos.merge(part, took, Long::sum);
    }

    /// A phase's duration so far, in ns.
    public long nanos(Part part) {
        return nanos.getOrDefault(part, 0L);
    }

    @Override
    public boolean listens() {
        return true;
    }

    @Override
    public void on(TableLookup lookup) {
        if (filter.showsLookup(lookup.key())) {
            lookups.add(lookup);
        }
    }

    @Override
    public void on(KeyspaceEvent event) {
        addEvent(event.name(), event.key());
    }

    @Override
    public void onMiss(int index, Bytes key) {
        addEvent("keymiss", key);
    }

    private void addEvent(String name, Bytes key) {
        if (filter.showsKey(key)) {
            events.add(new Event(name, key));
        }
    }

    @Override
    public void on(List<Effect> group) {
        group.stream().filter(effect -> filter.showsRequest(effect.request())).forEach(effects::add);
    }

    /// Records the request's keys. The reply describes their values after the command.
    public void keys(List<Bytes> named) {
        named.stream().filter(filter::showsKey).forEach(keys::add);
    }

    private static Reply describe(GateStep gate) {
        return new Reply.Map(List.of(Reply.entry("gate", Reply.bulk(gate.name())),
                Reply.entry("passes", Reply.flag(gate.passes())), Reply.entry("nanoseconds", Reply.integer(gate.nanos()))));
    }

    private Reply describe(TableLookup lookup) {
        return new Reply.Map(List.of(
                Reply.entry("table", Reply.bulk(database.contents().purposeOf(lookup.table()))),
                Reply.entry("key", shown(lookup.key())),
                Reply.entry("bucket", Reply.integer(lookup.bucket())),
                Reply.entry("buckets", Reply.integer(lookup.buckets())),
                Reply.entry("compared", Reply.integer(lookup.compared())),
                Reply.entry("found", Reply.flag(lookup.isFound()))));
    }

    private Reply describeValue(Bytes key) {
        Optional<Value> value = database.contents().value(key);
        return new Reply.Map(List.of(Reply.entry("key", shown(key)),
                Reply.entry("type", Reply.bulk(value.map(Value::type).orElse("none"))),
                Reply.entry("encoding", Reply.bulk(value.map(Value::encoding).orElse("none"))),
                Reply.entry("bytes", Reply.integer(value.map(Value::weight).orElse(0L)))));
    }

    private static Reply describe(Event event) {
        return new Reply.Map(List.of(
                Reply.entry("event", Reply.bulk(event.name())), Reply.entry("key", shown(event.key()))));
    }

    private static Reply describe(Effect effect) {
        return new Reply.Array(
                effect.request().words().stream().limit(MAX_STEPS).<Reply>map(RequestTrace::shown).toList());
    }

    private static Reply shown(Bytes word) {
        return Reply.bulk(SlowLog.shortened(word, LONGEST_WORD));
    }

    /// The sizes in bytes of the request, its effects in the AOF and the replication stream, and its reply.
    public record Sizes(long read, long aof, long replicas, long written) {
    }

    /// XRAY's reply.
    public Reply toReply(String command, Sizes bytes, Reply reply) {
        List<Reply.Entry> entries = new ArrayList<>();
        entries.add(Reply.entry("command", Reply.bulk(command)));
        entries.add(Reply.entry("bytes-read", Reply.integer(bytes.read())));
        gates.report("gates", RequestTrace::describe, entries);
        lookups.report("lookups", this::describe, entries);
        keys.report("values", this::describeValue, entries);
        events.report("events", RequestTrace::describe, entries);
        effects.report("effects", RequestTrace::describe, entries);
        entries.add(Reply.entry("aof-bytes", Reply.integer(bytes.aof())));
        entries.add(Reply.entry("replica-bytes", Reply.integer(bytes.replicas())));
        entries.add(Reply.entry("bytes-written", Reply.integer(bytes.written())));
        entries.add(Reply.entry("nanoseconds", new Reply.Map(List.of(
                took("read", Part.READ), took("gates", Part.GATES), took("command", Part.COMMAND),
                took("propagate", Part.PROPAGATE), took("write", Part.WRITE)))));
        entries.add(Reply.entry("reply", reply));
        return new Reply.Map(entries);
    }

    private Reply.Entry took(String name, Part part) {
        return Reply.entry(name, Reply.integer(nanos(part)));
    }
}
