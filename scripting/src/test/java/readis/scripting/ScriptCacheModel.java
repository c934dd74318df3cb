package readis.scripting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static readis.storage.KeyModel.require;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// The script cache is a set of texts. SCRIPT LOAD and EVAL add to it, and only SCRIPT FLUSH empties it. A digest runs as
/// its text does, or gets NOSCRIPT. Each script here returns its position in [#TEXTS], its KEYS and its ARGV.
final class ScriptCacheModel {

    private static final String WRITER = "#!lua\nreturn {2, KEYS, ARGV}";
    private static final String BROKEN = "return (";
    static final List<String> TEXTS =
            List.of("return {0, KEYS, ARGV}", "#!lua flags=no-writes\nreturn {1, KEYS, ARGV}", WRITER, BROKEN);

    private final Set<String> cached = new HashSet<>();

    static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// @param text the script that `line` names, by its text or by its digest
    Reply execute(String line, String text) {
        List<String> words = List.of(line.split(" "));
        List<String> rest = words.subList(2, words.size());
        try {
            return switch (words.get(1)) {
                case "LOAD" -> Reply.bulk(digest(load(text)));
                case "EXISTS" -> new Reply.Array(rest.stream()
                        .<Reply>map(word -> Reply.flag(word.equals("$sha") && cached.contains(text))).toList());
                case "FLUSH" -> flush(rest);
                default -> run(words.getFirst(), text, Integer.parseInt(rest.getFirst()), rest.subList(1, rest.size()));
            };
        } catch (CommandException refused) {
            return refused.error();
        }
    }

    private String load(String text) {
        require(!text.equals(BROKEN),
                "ERR Error compiling script (new function): user_script:1: unexpected symbol near '<eof>'");
        cached.add(text);
        return text;
    }

    private Reply flush(List<String> options) {
        require(String.join(" ", options).matches("|SYNC|ASYNC"), "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        cached.clear();
        return Reply.OK;
    }

    private Reply run(String command, String text, int keys, List<String> words) {
        require(keys <= words.size(), "ERR Number of keys can't be greater than number of args");
        require(keys >= 0, "ERR Number of keys can't be negative");
        require(cached.contains(text) || !command.startsWith("EVALSHA"), "NOSCRIPT No matching script. Please use EVAL.");
        load(text);
        require(!(text.equals(WRITER) && command.endsWith("_RO")),
                "ERR Can not execute a script with write flag using *_ro command.");
        List<Reply> bulks = words.stream().<Reply>map(Reply::bulk).toList();
        return Reply.array(Reply.integer(TEXTS.indexOf(text)), new Reply.Array(bulks.subList(0, keys)),
                new Reply.Array(bulks.subList(keys, bulks.size())));
    }
}
