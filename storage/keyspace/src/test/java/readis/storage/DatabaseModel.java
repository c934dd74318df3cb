package readis.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.protocol.command.Errors;

/// Databases as plain maps, with the generic commands and the [StubCommands]. It predicts each command's [Outcome].
final class DatabaseModel {

    static final long NO_TTL = Long.MAX_VALUE;
    static final String NO_DATABASE = "99";

    /// What a key holds. Times are Unix ms.
    ///
    /// @param content the number, or the size of the set
    /// @param lastAccess the second of the last access, which OBJECT IDLETIME counts from
    record Entry(String type, int content, long expiresAt, long elementExpiresAt, long lastAccess) {

        Entry withContent(int other) {
            return new Entry(type, other, expiresAt, elementExpiresAt, lastAccess);
        }

        Entry expiringAt(long keyTime, long elementTime) {
            return new Entry(type, content, keyTime, elementTime, lastAccess);
        }

        Entry accessedAt(long second) {
            return new Entry(type, content, expiresAt, elementExpiresAt, second);
        }
    }

    /// The calls of a [KeyspaceListener] other than events, since the start.
    final List<String> callbacks = new ArrayList<>();
    final List<Map<String, Entry>> databases = Stream.<Map<String, Entry>>generate(TreeMap::new).limit(2)
            .collect(Collectors.toCollection(ArrayList::new));
    long now = TestDatabase.START;
    long hits;
    long misses;
    long expiredKeys;

    private final boolean isReplica;
    private final List<String> events = new ArrayList<>();
    private final List<String> effects = new ArrayList<>();
    private long changes;
    private int selected;

    /// @param isReplica a replica hides an expired key, and deletes it only to overwrite it
    DatabaseModel(boolean isReplica) {
        this.isReplica = isReplica;
    }

    Outcome execute(String line) {
        events.clear();
        effects.clear();
        changes = 0;
        Reply reply = run(List.of(line.split(" ")));
        if (changes > 0) {
            effects.add(in(selected, line));
        }
        return new Outcome(reply, List.copyOf(events), List.copyOf(effects), changes);
    }

    private Reply run(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        String key = words.size() > 1 ? words.get(1) : "";
        String last = words.getLast();
        if (words.contains(NO_DATABASE)) {
            return Reply.error("ERR DB index is out of range");
        }
        return switch (words.getFirst()) {
            case "DEL", "UNLINK" -> Reply.integer(arguments.stream().filter(this::delete).count());
            case "EXISTS" -> Reply.integer(arguments.stream().filter(each -> inspect(each).isPresent()).count());
            case "TOUCH" -> Reply.integer(arguments.stream().filter(each -> read(each).isPresent()).count());
            case "TYPE" -> Reply.simple(inspect(key).map(Entry::type).orElse("none"));
            case "OBJECT" -> idleTime(last);
            case "RENAME", "RENAMENX" -> rename(key, last, words.getFirst().equals("RENAME"));
            case "MOVE" -> move(key, Integer.parseInt(last));
            case "COPY" -> copy(key, words.contains("DB") ? Integer.parseInt(words.get(words.indexOf("DB") + 1)) : selected,
                    words.get(2), words.contains("REPLACE"));
            case "SELECT" -> select(Integer.parseInt(last));
            case "DBSIZE" -> Reply.integer(databases.get(selected).size());
            case "FLUSHDB" -> flush(List.of(selected));
            case "FLUSHALL" -> flushAll();
            case "SWAPDB" -> swap(Integer.parseInt(key), Integer.parseInt(last));
            case "SIZE" -> read(key).map(entry -> entry.type().equals("set") ? Reply.integer(entry.content())
                    : Errors.WRONG_TYPE).orElse(Reply.integer(0));
            case "TAKE" -> take(key, Integer.parseInt(last));
            default -> write(words.getFirst().toLowerCase(Locale.ROOT), key, words);
        };
    }

    /// The unexpired keys of the selected database.
    List<String> liveKeys() {
        Map<String, Entry> entries = databases.get(selected);
        return entries.keySet().stream().filter(key -> entries.get(key).expiresAt() >= now).toList();
    }

    /// Lazy expiry. This is no access to the value.
    private Optional<Entry> peek(int database, String key) {
        if (!isReplica) {
            deleteIfExpired(database, key);
        }
        return Optional.ofNullable(databases.get(database).get(key)).filter(entry -> entry.expiresAt() >= now);
    }

    private void deleteIfExpired(int database, String key) {
        Entry entry = databases.get(database).get(key);
        if (entry != null && entry.expiresAt() < now) {
            databases.get(database).remove(key);
            expiredKeys++;
            events.add("x expired " + in(database, key));
            effects.add(in(database, "DEL " + key));
        }
    }

    /// The lookup of a write command.
    private Optional<Entry> access(int database, String key) {
        Optional<Entry> found = peek(database, key).map(entry -> entry.accessedAt(now / 1000));
        found.ifPresent(entry -> databases.get(database).put(key, entry));
        return found;
    }

    private Optional<Entry> read(String key) {
        return counted(key, access(selected, key));
    }

    private Optional<Entry> inspect(String key) {
        return counted(key, peek(selected, key));
    }

    private Optional<Entry> counted(String key, Optional<Entry> found) {
        if (found.isPresent()) {
            hits++;
        } else {
            misses++;
            callbacks.add("miss " + in(selected, key));
        }
        return found;
    }

    private void store(int database, String key, Entry entry) {
        deleteIfExpired(database, key);
        if (databases.get(database).put(key, entry.accessedAt(now / 1000)) == null) {
            events.add("n new " + in(database, key));
        }
    }

    private void changed(String event, int database, String key, long count) {
        events.add(event + " " + in(database, key));
        changes += count;
    }

    private boolean delete(String key) {
        boolean exists = peek(selected, key).isPresent();
        if (exists) {
            databases.get(selected).remove(key);
            changed("g del", selected, key, 1);
        }
        return exists;
    }

    /// OBJECT counts a miss, but publishes none.
    private Reply idleTime(String key) {
        Optional<Entry> found = peek(selected, key);
        hits += found.isPresent() ? 1 : 0;
        misses += found.isPresent() ? 0 : 1;
        return found.<Reply>map(entry -> Reply.integer(now / 1000 - entry.lastAccess())).orElse(Reply.NULL);
    }

    private Reply rename(String from, String to, boolean replace) {
        Optional<Entry> source = access(selected, from);
        if (source.isEmpty()) {
            return Reply.error("ERR no such key");
        }
        boolean renames = !from.equals(to) && (access(selected, to).isEmpty() || replace);
        if (renames) {
            databases.get(selected).remove(from);
            transfer(source.get(), from, selected, to);
            changed("g rename_from", selected, from, 1);
            changed("g rename_to", selected, to, 0);
        }
        return replace ? Reply.OK : Reply.flag(renames);
    }

    private Reply move(String key, int target) {
        if (target == selected) {
            return Reply.error("ERR source and destination objects are the same");
        }
        Optional<Entry> source = access(selected, key);
        boolean moves = source.isPresent() && access(target, key).isEmpty();
        if (moves) {
            databases.get(selected).remove(key);
            transfer(source.get(), key, target, key);
            changed("g move_from", selected, key, 1);
            changed("g move_to", target, key, 0);
        }
        return Reply.flag(moves);
    }

    private Reply copy(String from, int target, String to, boolean replace) {
        if (target == selected && from.equals(to)) {
            return Reply.error("ERR source and destination objects are the same");
        }
        Optional<Entry> source = read(from);
        boolean copies = source.isPresent() && (access(target, to).isEmpty() || replace);
        if (copies) {
            transfer(source.get(), from, target, to);
            changed("g copy_to", target, to, 1);
        }
        return Reply.flag(copies);
    }

    /// The whole entry arrives, with its TTLs. The destination counts as a new key even if it existed.
    private void transfer(Entry entry, String from, int target, String to) {
        deleteIfExpired(target, to);
        databases.get(target).remove(to);
        store(target, to, entry);
        callbacks.add("copy " + in(selected, from) + " " + in(target, to));
    }

    private Reply select(int database) {
        selected = database;
        return Reply.OK;
    }

    /// Counts one change even if there was no key, so that it is replayed.
    private Reply flush(List<Integer> indexes) {
        changes = Math.max(1, indexes.stream().mapToInt(index -> databases.get(index).size()).sum());
        for (int index : indexes) {
            databases.get(index).clear();
            callbacks.add("flush " + index);
        }
        return Reply.OK;
    }

    private Reply flushAll() {
        flush(List.of(0, 1));
        callbacks.add("flushall");
        return Reply.OK;
    }

    private Reply swap(int one, int other) {
        Collections.swap(databases, one, other);
        if (one != other) {
            callbacks.add("swap " + one + " " + other);
        }
        changes = 1;
        return Reply.OK;
    }

    private Reply take(String key, int count) {
        Optional<Entry> found = access(selected, key).filter(set -> set.type().equals("set") && set.content() >= count);
        found.ifPresent(set -> {
            store(selected, key, set.withContent(set.content() - count));
            changed("s take", selected, key, count);
            if (set.content() == count) {
                databases.get(selected).remove(key);
                changed("g del", selected, key, 0);
            }
        });
        return Reply.flag(found.isPresent());
    }

    private Reply write(String command, String key, List<String> words) {
        Optional<Entry> old = access(selected, key);
        String requiredType = Map.of("update", "number", "grow", "set", "expireelement", "set").get(command);
        if (requiredType != null && old.isPresent() && !old.get().type().equals(requiredType)) {
            return Errors.WRONG_TYPE;
        }
        int number = words.size() > 2 && !words.contains("never") ? Integer.parseInt(words.get(2)) : 0;
        Optional<Entry> written = switch (command) {
            case "put" -> Optional.of(new Entry("number", number, NO_TTL, NO_TTL, 0));
            case "putex" -> Optional.of(new Entry("number", number, time(words), NO_TTL, 0));
            case "update" -> Optional.of(new Entry("number", number, old.map(Entry::expiresAt).orElse(NO_TTL), NO_TTL, 0));
            case "grow" -> old.map(set -> set.withContent(set.content() + number))
                    .or(() -> Optional.of(new Entry("set", number, NO_TTL, NO_TTL, 0)));
            case "expire" -> old.map(entry -> entry.expiringAt(time(words), entry.elementExpiresAt()));
            case "expireelement" -> old.map(entry -> entry.expiringAt(entry.expiresAt(), time(words)));
            case "persist" -> old.filter(entry -> entry.expiresAt() != NO_TTL)
                    .map(entry -> entry.expiringAt(NO_TTL, entry.elementExpiresAt()));
            default -> throw new IllegalArgumentException("the model has no command " + command);
        };
        written.ifPresent(entry -> {
            store(selected, key, entry);
            changed("$ " + command, selected, key, 1);
        });
        return Reply.flag(written.isPresent());
    }

    private static long time(List<String> words) {
        return words.contains("never") ? NO_TTL : TestDatabase.START + Long.parseLong(words.getLast());
    }

    /// The notation of [Outcome] for a key or a command in a database.
    static String in(int database, Object what) {
        return (database == 0 ? "" : database + ":") + what;
    }
}
