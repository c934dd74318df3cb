package readis.storage.sorting;

import static readis.protocol.command.AclCategory.DANGEROUS;
import static readis.protocol.command.AclCategory.LIST;
import static readis.protocol.command.AclCategory.SET;
import static readis.protocol.command.AclCategory.SORTEDSET;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.EncodedReplies;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Effects;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent.Kind;
import readis.storage.Value;
import readis.storage.hashes.FieldBurial;
import readis.storage.lists.ListValue;
import readis.storage.sets.SetValue;
import readis.storage.sortedsets.SortedSet;

/// SORT and SORT_RO: the elements of a list, a set or a sorted set in another order, and things that belong to them.
///
/// It is the one command that joins keys: by patterns it comes from an element to a weight, and from there to what the
/// client wants to know (Redis: `sort.c`).
///
/// Differs from Redis in: bytes are compared as bytes, whatever the language of the machine. Redis asks C's `strcoll`,
/// unless it stores, and ends each text at its first zero byte.
public final class SortCommand {

    private static final String SYNTAX = "key [BY by-pattern{pattern}:pattern#1] "
            + "[LIMIT <limit=offset:integer count:integer>] [GET get-pattern{pattern}:pattern#1]... "
            + "[order=ASC | DESC] [sorting:ALPHA]";

    private final Keyspace keyspace;
    private final FieldBurial expiredFields;
    private final Function<List<Bytes>, ? extends Value> lists;

    /// @param lists makes a list of elements
    public SortCommand(Keyspace keyspace, Function<List<Bytes>, ? extends Value> lists) {
        this.keyspace = keyspace;
        this.expiredFields = new FieldBurial(keyspace);
        this.lists = lists;
    }

    /// Both rows.
    public List<Command> rows() {
        KeySpec key = KeySpec.at(1, "RO access");
        KeySpec followed = KeySpec.unknown("RO access", _ -> -1).noted("For the optional BY/GET keyword. It is marked "
                + "'unknown' because the key names derive from the content of the key we sort");
        KeySpec target = KeySpec.unknown("OW update", SortOptions::targetPosition).noted("For the optional STORE keyword. "
                + "It is marked 'unknown' because the keyword can appear anywhere in the argument array");
        return List.of(
                row("sort", "1.0.0", "Sorts the elements in a list, a set, or a sorted set, optionally storing the "
                        + "result.")
                        .syntax(SYNTAX + " [STORE destination:key#2]").keys(key, followed, target).flags(WRITE, DENYOOM)
                        .runs((session, request) -> sort(session, request, true)),
                row("sort_ro", "7.0.0",
                        "Returns the sorted elements of a list, a set, or a sorted set.")
                        .syntax(SYNTAX).keys(key, followed).flags(READONLY)
                        .runs((session, request) -> sort(session, request, false)));
    }

    private static Command.Row row(String name, String since, String summary) {
        return Command.named(name).group("generic").since(since).summary(summary)
                .complexity("O(N+M*log(M)) where N is the number of elements in the list or set to sort, and M the number "
                        + "of returned elements. When the elements are not sorted, complexity is O(N).")
                .categories(SET, SORTEDSET, LIST, DANGEROUS);
    }

    private Reply sort(Session session, Request request, boolean mayStore) {
        SortOptions options = SortOptions.parse(request, mayStore, session.permissions().mayReadEveryKey(request));
        Database database = keyspace.of(session);
        Bytes key = request.word(1);
        List<Bytes> elements = database.read(key).map(value -> elements(session, key, value, options)).orElse(List.of());
        List<Optional<Bytes>> result = options.gets().isEmpty()
                ? elements.stream().map(Optional::of).toList() : followed(database, elements, options.gets());
        if (options.target().isPresent()) {
            return store(session, request, options, result.stream().map(item -> item.orElse(Bytes.EMPTY)).toList());
        }
        EncodedReplies.Builder items = new EncodedReplies.Builder();
        result.forEach(item -> items.add(item.<Reply>map(Reply::bulk).orElse(Reply.NULL)));
        return new Reply.Array(items.end());
    }

    private List<Optional<Bytes>> followed(Database database, List<Bytes> elements, List<KeyPattern> patterns) {
        List<Optional<Bytes>> found = new ArrayList<>(elements.size() * patterns.size());
        for (Bytes element : elements) {
            for (KeyPattern pattern : patterns) {
                found.add(pattern.follow(database, expiredFields, element));
            }
        }
        return found;
    }

    private Reply store(Session session, Request request, SortOptions options, List<Bytes> result) {
        Database database = keyspace.of(session);
        Bytes target = options.target().orElseThrow();
        if (!result.isEmpty()) {
            keyspace.store(session, target, lists.apply(result));
            database.changed(Kind.LIST, "sortstore", target, result.size());
            if (leavesTies(options) || request.words().stream().anyMatch(word -> word.toLatin1().contains("\0"))) {
                propagateResult(database.index(), request, target, result);
            }
        } else if (database.erase(target)) {
            database.changed(Kind.GENERIC, "del", target);
        }
        return Reply.integer(result.size());
    }

    /// With BY and ALPHA, nothing in the request orders elements of equal weight.
    private static boolean leavesTies(SortOptions options) {
        return options.alphabetical() && options.by().isPresent() && !options.unsorted();
    }

    /// A Redis replica breaks ties by its own encoding and hash seed, and ends a pattern at a zero byte. The request still
    /// replaces the target and clears its TTL; RPUSH and LTRIM then replace the elements. DEL would drop the key's tags.
    private void propagateResult(int database, Request request, Bytes target, List<Bytes> result) {
        Effects effects = keyspace.effects();
        effects.insteadOf(database, request);
        effects.insteadOf(database,
                () -> Request.of(Stream.concat(Stream.of(Bytes.of("RPUSH"), target), result.stream()).toList()));
        effects.insteadOf(database, Request.of(List.of(Bytes.of("LTRIM"), target, Bytes.of(-result.size()), Bytes.of(-1))));
    }

    /// The elements that the client asked for, in the order it asked for. If they are stored, or a script may store them,
    /// an unsorted set is sorted all the same.
    private List<Bytes> elements(Session session, Bytes key, Value value, SortOptions options) {
        Database database = keyspace.of(session);
        boolean isKept = options.target().isPresent() || session.isScript();
        return switch (value) {
            case ListValue list -> options.unsorted() ? part(list, options) : sorted(database, all(list), options);
            case SortedSet set -> {
                if (keyspace.hasMemory(session, 0)) {
                    set.loosen(); // only for Redis's OBJECT ENCODING, and it takes several times the memory
                    database.follow(key, set);
                }
                yield options.unsorted() ? part(set, options) : sorted(database, all(set), options);
            }
            case SetValue set when options.unsorted() && !isKept -> all(set).subList(
                    Part.of(options, set.size()).from(), Part.of(options, set.size()).to());
            case SetValue set -> sorted(database, members(session, set, options),
                    options.unsorted() ? options.ordered() : options);
            default -> throw new CommandException(Errors.WRONG_TYPE);
        };
    }

    /// Tied members keep their order, and a set's order depends on its encoding, so STORE first sorts them by their bytes.
    /// A Redis master or an older AOF sends only the request: there a listpack's own order reproduces the result.
    private static List<Bytes> members(Session session, SetValue set, SortOptions options) {
        List<Bytes> members = all(set);
        if (options.target().isPresent() && leavesTies(options) && !(session.isReplay() && set.isFlat())) {
            members.sort(Comparator.naturalOrder());
        }
        return members;
    }

    private static List<Bytes> all(ListValue list) {
        List<Bytes> elements = new ArrayList<>((int) list.size());
        list.forEach(0, list.size(), false, elements::add);
        return elements;
    }

    private static List<Bytes> all(SetValue set) {
        List<Bytes> elements = new ArrayList<>(set.size());
        set.forEach(elements::add);
        return elements;
    }

    private static List<Bytes> all(SortedSet set) {
        List<Bytes> elements = new ArrayList<>(set.size());
        set.forEach(member -> elements.add(member.member()));
        return elements;
    }

    /// In the order that the list has, or against it.
    private static List<Bytes> part(ListValue list, SortOptions options) {
        Part part = Part.of(options, (int) list.size());
        List<Bytes> elements = new ArrayList<>(part.count());
        long first = options.descending() ? list.size() - 1 - part.from() : part.from();
        list.forEach(first, part.count(), options.descending(), elements::add);
        return elements;
    }

    /// In the order that the set has, or against it.
    private static List<Bytes> part(SortedSet set, SortOptions options) {
        Part part = Part.of(options, set.size());
        List<Bytes> elements = new ArrayList<>(part.count());
        set.forEach(options.descending() ? part.ranksFromTheEnd(set.size()) : part.ranks(), options.descending(),
                (member, _) -> elements.add(member));
        return elements;
    }

    private List<Bytes> sorted(Database database, List<Bytes> elements, SortOptions options) {
        List<Weighed> weighed = new ArrayList<>(elements.size());
        for (Bytes element : elements) {
            Optional<Bytes> weight = options.by().isEmpty() ? Optional.of(element)
                    : options.by().get().follow(database, expiredFields, element);
            weighed.add(options.alphabetical() ? Weighed.byText(element, weight) : Weighed.byNumber(element, weight));
        }
        Comparator<Weighed> order = options.alphabetical() ? Weighed.BY_TEXT : Weighed.BY_NUMBER;
        Part part = Part.of(options, elements.size());
        return part.take(weighed, options.descending() ? order.reversed() : order).stream().map(Weighed::element).toList();
    }
}
