package readis.storage.streams;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// What one stream should answer, told as stupidly as possible: a list of entries and four numbers. It knows no nodes. Both
/// parts of an id are below a hundred, so that an id is one number.
final class StreamModel {

    private record Entry(int id, List<String> words) {
    }

    private static final int A_MILLISECOND = 100;

    private List<Entry> entries = new ArrayList<>();
    private int last;
    private int deleted;
    private int added;
    private boolean exists;

    /// What the reply to the step must be.
    Reply answer(String step) {
        String[] words = step.split(" ");
        return switch (words[0]) {
            case "XADD" -> add(id(words[2].replace("*", "0")), words[2].endsWith("*"), words);
            case "XDEL" -> Reply.integer(Arrays.stream(words).skip(2).filter(word -> delete(id(word))).count());
            case "XTRIM" -> Reply.integer(trim(words[2], words[3]));
            case "XLEN" -> Reply.integer(entries.size());
            case "XRANGE" -> range(words[2], words[3], words, false);
            case "XREVRANGE" -> range(words[3], words[2], words, true);
            case "XREAD" -> read(List.of(words));
            case "XSETID" -> setId(List.of(words));
            case "CONFIG" -> Reply.OK;
            case "XINFO" -> exists ? marks() : Reply.error("ERR no such key");
            default -> throw new IllegalArgumentException(step);
        };
    }

    private static int id(String word) {
        if (word.matches("\\d")) {
            return id(word + "-0");
        }
        return word.equals("-") ? 0 : word.equals("+") ? A_MILLISECOND * A_MILLISECOND
                : Integer.parseInt(word.substring(0, 1)) * A_MILLISECOND + Integer.parseInt(word.substring(2));
    }

    private static int start(String word) {
        return word.startsWith("(") ? id(word.substring(1)) + 1 : id(word);
    }

    /// An end without a sequence number stands for the last ID of its millisecond.
    private static int end(String word) {
        if (word.startsWith("(")) {
            return end(word.substring(1)) - 1;
        }
        return word.matches("\\d") ? id(word) + A_MILLISECOND - 1 : id(word);
    }

    private static Bytes name(int id) {
        return Bytes.of(id / A_MILLISECOND + "-" + id % A_MILLISECOND);
    }

    private Reply add(int wanted, boolean anySequence, String[] words) {
        int id = anySequence && last / A_MILLISECOND == wanted / A_MILLISECOND ? last + 1 : wanted;
        if (id == 0 && !anySequence) {
            return Reply.error("ERR The ID specified in XADD must be greater than 0-0");
        }
        if (id <= last) {
            return Reply.error("ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        exists = true;
        entries.add(new Entry(id, List.of(words).subList(3, words.length)));
        last = id;
        added++;
        return Reply.bulk(name(id));
    }

    private boolean delete(int id) {
        boolean found = entries.removeIf(entry -> entry.id() == id);
        deleted = found ? Math.max(deleted, id) : deleted;
        return found;
    }

    private long trim(String strategy, String threshold) {
        int before = entries.size();
        entries = new ArrayList<>(strategy.equals("MINID")
                ? entries.stream().filter(entry -> entry.id() >= id(threshold)).toList()
                : entries.subList(Math.max(0, before - Integer.parseInt(threshold)), before));
        return before - entries.size();
    }

    private Reply range(String from, String to, String[] words, boolean backwards) {
        if (end(to) < 0) {
            return Reply.error("ERR invalid end ID for the interval");
        }
        if (exists && words.length > 4 && words[5].equals("0")) {
            return Reply.NULL_ARRAY;
        }
        List<Entry> found = new ArrayList<>(entries.stream()
                .filter(entry -> entry.id() >= start(from) && entry.id() <= end(to)).toList());
        if (backwards) {
            Collections.reverse(found);
        }
        int count = words.length > 4 ? Integer.parseInt(words[5]) : found.size();
        return new Reply.Array(found.stream().limit(count).map(StreamModel::reply).toList());
    }

    /// Any key but `a` is missing. COUNT applies to each stream, and 0 means no limit.
    private Reply read(List<String> words) {
        int count = Integer.parseInt(option(words, "COUNT", "0"));
        List<String> keysAndIds = words.subList(words.indexOf("STREAMS") + 1, words.size());
        int streams = keysAndIds.size() / 2;
        List<Reply> found = new ArrayList<>();
        for (int i = 0; i < streams; i++) {
            List<Reply> newer = after(keysAndIds.get(streams + i)).stream().limit(count > 0 ? count : entries.size())
                    .map(StreamModel::reply).toList();
            if (keysAndIds.get(i).equals("a") && !newer.isEmpty()) {
                found.add(Reply.array(Reply.bulk("a"), new Reply.Array(newer)));
            }
        }
        return found.isEmpty() ? Reply.NULL_ARRAY : new Reply.Array(found);
    }

    private List<Entry> after(String word) {
        return switch (word) {
            case "$" -> List.of();
            case "+" -> entries.isEmpty() ? List.of() : List.of(entries.getLast());
            default -> entries.stream().filter(entry -> entry.id() > id(word)).toList();
        };
    }

    private Reply setId(List<String> words) {
        int newLast = id(words.get(2));
        int newAdded = Integer.parseInt(option(words, "ENTRIESADDED", "" + added));
        int newDeleted = id(option(words, "MAXDELETEDID", "0-0"));
        String tooSmall = "ERR The ID specified in XSETID is smaller than ";
        if (newLast < newDeleted) {
            return Reply.error(tooSmall + "the provided max_deleted_entry_id");
        }
        if (!exists) {
            return Reply.error("ERR no such key");
        }
        if (newLast < deleted) {
            return Reply.error(tooSmall + "current max_deleted_entry_id");
        }
        if (!entries.isEmpty() && newLast < entries.getLast().id()) {
            return Reply.error(tooSmall + "the target stream top item");
        }
        if (newAdded < entries.size()) {
            return Reply.error("ERR The entries_added specified in XSETID is smaller than the target stream length");
        }
        last = newLast;
        added = newAdded;
        deleted = newDeleted == 0 ? deleted : newDeleted;
        return Reply.OK;
    }

    private static String option(List<String> words, String name, String otherwise) {
        return words.contains(name) ? words.get(words.indexOf(name) + 1) : otherwise;
    }

    private static Reply reply(Entry entry) {
        return Reply.array(Reply.bulk(name(entry.id())),
                new Reply.Array(entry.words().stream().<Reply>map(Reply::bulk).toList()));
    }

    /// What XINFO STREAM tells of the stream, how it lies in memory left out.
    private Reply marks() {
        return new Reply.Map(List.of(
                Reply.entry("length", Reply.integer(entries.size())),
                Reply.entry("last-generated-id", Reply.bulk(name(last))),
                Reply.entry("max-deleted-entry-id", Reply.bulk(name(deleted))),
                Reply.entry("entries-added", Reply.integer(added)),
                Reply.entry("recorded-first-entry-id", Reply.bulk(name(entries.isEmpty() ? 0 : entries.getFirst().id()))),
                Reply.entry("groups", Reply.integer(0)),
                Reply.entry("first-entry", entries.isEmpty() ? Reply.NULL : reply(entries.getFirst())),
                Reply.entry("last-entry", entries.isEmpty() ? Reply.NULL : reply(entries.getLast()))));
    }

    /// The reply without how a stream lies in memory.
    static Reply withoutNodes(Reply reply) {
        return reply instanceof Reply.Map(List<Reply.Entry> fields)
                ? new Reply.Map(fields.stream().filter(field -> !field.key().toString().contains("radix")).toList()) : reply;
    }

    @Override
    public String toString() {
        return entries.stream().map(entry -> name(entry.id()).toString()).toList().toString();
    }
}
