package readis.storage.streams;

import java.util.List;
import readis.protocol.Reply;

/// A valid command line, as the models of consumer groups read it. Their IDs are `0-1`, `0-2`, ..., so an ID is one number.
///
/// @param now when the command runs, in Unix ms
record GroupRequest(List<String> words, long now) {

    static GroupRequest of(String line, long now) {
        return new GroupRequest(List.of(line.split(" ", -1)), now);
    }

    static Reply idReply(int id) {
        return Reply.bulk("0-" + id);
    }

    String word(int position) {
        return words.get(position);
    }

    long number(int position) {
        return Long.parseLong(word(position));
    }

    boolean has(String option) {
        return words.contains(option);
    }

    /// The position of the word after an option.
    int after(String option) {
        return words.indexOf(option) + 1;
    }

    long option(String name, long otherwise) {
        return has(name) ? number(after(name)) : otherwise;
    }

    /// The COUNT of XREADGROUP and XINFO: 0 means no limit, and a negative one means the default.
    long limit(long byDefault) {
        long count = option("COUNT", -1);
        if (count == 0) {
            return Long.MAX_VALUE;
        }
        return count < 0 ? byDefault : count;
    }

    int id(int position) {
        return Integer.parseInt(word(position).replace("(", "").substring("0-".length()));
    }

    /// The IDs from this position up to the next option.
    List<Integer> ids(int position) {
        return words.stream().skip(position).takeWhile(word -> word.startsWith("0-"))
                .map(word -> Integer.parseInt(word.substring("0-".length()))).toList();
    }

    /// The first ID of a range that starts with the word at this position.
    int start(int position) {
        return word(position).equals("-") ? 0 : id(position) + (word(position).startsWith("(") ? 1 : 0);
    }

    /// The last ID of a range that ends with the word at this position.
    int end(int position) {
        return word(position).equals("+") ? Integer.MAX_VALUE : id(position) - (word(position).startsWith("(") ? 1 : 0);
    }
}
