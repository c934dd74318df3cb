package readis.storage.streams;

import static readis.protocol.command.AclCategory.BLOCKING;
import static readis.protocol.command.AclCategory.STREAM;
import static readis.protocol.command.CommandFlag.WRITE;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;

/// XREADGROUP: what nobody in the group has been given yet, or what a consumer has not acknowledged (Redis:
/// `xreadCommand`).
///
/// With the id `>` a consumer gets new entries, which become pending for it. With any other id it reads its own history:
/// what is pending for it from there on. So a consumer that has lost its memory starts with 0, and goes on with `>`.
///
/// If the entries do not [fit][DeliveryBudget], fewer new ones are delivered, and the next call gets the rest. A history is
/// refused instead: a consumer takes a short one for complete. The first entry of each stream is always delivered.
///
/// Who waits for new entries hears also when the group or the stream is gone.
final class GroupReadCommand {

    private static final Reply.Error NOT_LAST = Reply.error("ERR The $ ID is meaningless in the context of XREADGROUP: you "
            + "want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. "
            + "The $ ID would just return an empty result set.");
    private static final Reply.Error HISTORY_TOO_LARGE = Reply.error("OOM the Java heap has no room for so many pending "
            + "entries. Read fewer at a time with COUNT, or raise -Xmx.");
    /// No history can begin behind it, so that it can stand for what is new.
    private static final StreamId NEW = StreamId.MAX;

    private final Keyspace keyspace;
    private final InstantSource clock;

    GroupReadCommand(Keyspace keyspace, InstantSource clock) {
        this.keyspace = keyspace;
        this.clock = clock;
    }

    Command row() {
        return Command.named("xreadgroup").group("stream").since("5.0.0")
                .summary("Returns new or historical messages from a stream for a consumer in a group. Blocks until a "
                        + "message is available otherwise.")
                .complexity("For each stream mentioned: O(M) with M being the number of elements returned. If M is constant "
                        + "(e.g. always asking for the first 10 elements with COUNT), you can consider it O(1). On the "
                        + "other side when XREADGROUP blocks, XADD will pay the O(N) time in order to serve the N clients "
                        + "blocked on the stream getting new data.")
                .syntax("GROUP <group-block=group consumer> [COUNT count:integer] [BLOCK milliseconds:integer] [NOACK] "
                        + "STREAMS <streams=key... id...>")
                .keys(ReadCommand.keys(4)).flags(WRITE, CommandFlag.BLOCKING).categories(STREAM, BLOCKING)
                .runs(this::read);
    }

    private Reply read(Session session, Request request) {
        long now = clock.millis();
        ReadOptions options = ReadOptions.parse(session, request, true, now);
        Database database = keyspace.of(session);
        List<GroupWork> works = new ArrayList<>(options.streams());
        List<StreamId> after = new ArrayList<>(options.streams());
        for (int i = options.keysAt(); i < options.keysAt() + options.streams(); i++) {
            works.add(work(database, request.word(i), options.reader().orElseThrow().group(), now));
            after.add(after(request.word(i + options.streams())));
        }
        DeliveryBudget budget = new DeliveryBudget(keyspace, session);
        List<Map<StreamId, Reply>> reserved = new ArrayList<>(works.size());
        for (int i = 0; i < works.size(); i++) {
            reserved.add(after.get(i).equals(NEW) ? Map.of() : reserveHistory(works.get(i), after.get(i), options, budget));
        }
        List<Reply.Entry> found = new ArrayList<>();
        for (int i = 0; i < works.size(); i++) {
            List<Reply> entries = read(works.get(i), after.get(i), reserved.get(i), options, budget);
            database.follow(works.get(i).key(), works.get(i).stream());
            if (!entries.isEmpty() || !after.get(i).equals(NEW)) {
                found.add(new Reply.Entry(Reply.bulk(works.get(i).key()), new Reply.Array(entries)));
            }
        }
        if (!found.isEmpty()) {
            return ReadCommand.show(session, found);
        }
        return options.deadline().isEmpty() ? Reply.NULL_ARRAY
                : ReadCommand.park(keyspace, session, request, options, true);
    }

    private GroupWork work(Database database, Bytes key, Bytes name, long now) {
        return GroupWork.find(keyspace, database, key, name, now).orElseThrow(() -> new CommandException(
                StreamErrors.noKeyOrGroup(key, name, " in XREADGROUP with GROUP option")));
    }

    private static StreamId after(Bytes word) {
        return switch (IdSyntax.text(word)) {
            case "$" -> throw new CommandException(NOT_LAST);
            case ">" -> NEW;
            default -> IdSyntax.exact(word);
        };
    }

    /// Changes nothing, so that a refused command leaves no consumer and no count of deliveries behind.
    ///
    /// @return the replies for the entries that it found, so that they need no second lookup
    private static Map<StreamId, Reply> reserveHistory(GroupWork work, StreamId after, ReadOptions options,
            DeliveryBudget budget) {
        Set<StreamId> pending = work.group().consumer(options.reader().orElseThrow().consumer())
                .map(consumer -> consumer.pending().tailMap(after, false).keySet()).orElse(Set.of());
        Map<StreamId, Reply> replies = new HashMap<>();
        long entries = 0;
        for (StreamId id : pending) {
            Optional<StreamEntry> present = work.stream().entry(id);
            present.ifPresentOrElse(budget::addReply, budget::addId);
            present.ifPresent(entry -> replies.put(id, entry.reply()));
            budget.addClaim();
            entries++;
            if (entries > 1 && budget.isExceeded()) {
                throw new CommandException(HISTORY_TOO_LARGE);
            }
            if (entries == options.count()) {
                break;
            }
        }
        return replies;
    }

    private static List<Reply> read(GroupWork work, StreamId after, Map<StreamId, Reply> reserved, ReadOptions options,
            DeliveryBudget budget) {
        Consumer consumer = work.consumer(options.reader().orElseThrow().consumer());
        if (!after.equals(NEW)) {
            return history(work, consumer.pending().tailMap(after, false), reserved, options.count());
        }
        boolean isBehind = work.stream().lastPresent().isAfter(work.group().lastDelivered());
        return isBehind ? news(work, consumer, options, budget) : List.of();
    }

    /// Each entry counts as delivered once more, unless it is gone from the stream.
    ///
    /// @param reserved lacks the entries that have only just become pending, as with `STREAMS s s > 0`
    private static List<Reply> history(GroupWork work, NavigableMap<StreamId, PendingEntry> pending,
            Map<StreamId, Reply> reserved, long count) {
        List<Reply> replies = new ArrayList<>();
        for (Map.Entry<StreamId, PendingEntry> each : pending.entrySet()) {
            if (count > 0 && replies.size() == count) {
                break;
            }
            Optional<Reply> present = Optional.ofNullable(reserved.get(each.getKey()))
                    .or(() -> work.stream().entry(each.getKey()).map(StreamEntry::reply));
            if (present.isPresent()) {
                each.getValue().delivered(work.now(), Counters.next(each.getValue().deliveries()));
                work.claimed(each.getKey(), each.getValue());
            }
            replies.add(present.orElseGet(() -> Reply.array(Reply.bulk(each.getKey().bytes()), Reply.NULL_ARRAY)));
        }
        return replies;
    }

    private static List<Reply> news(GroupWork work, Consumer consumer, ReadOptions options, DeliveryBudget budget) {
        List<Reply> replies = new ArrayList<>();
        ConsumerGroup group = work.group();
        EntryCursor cursor = work.stream().range(group.lastDelivered().next(), StreamId.MAX);
        while ((options.count() == 0 || replies.size() < options.count()) && cursor.advance()) {
            StreamEntry next = cursor.entry();
            budget.addReply(next);
            if (!options.unacknowledged()) {
                budget.addPending();
            }
            if (budget.isExceeded() && !replies.isEmpty()) {
                break;
            }
            StreamId id = cursor.id();
            group.moveTo(id, ReadCounter.after(id, group, work.stream()));
            replies.add(next.reply());
            if (!options.unacknowledged()) {
                PendingEntry entry = group.assign(id, consumer, work.now(), 1);
                consumer.received(work.now());
                work.claimed(id, entry);
            }
        }
        work.movedOn();
        return replies;
    }
}
