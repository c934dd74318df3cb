package readis.scripting;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import readis.protocol.Reply;

/// Predicts FUNCTION LIST, STATS and DUMP from a map of each library's functions. [LibraryStep] changes the map.
record LibraryModel(Map<String, Map<String, Integer>> libraries) {

    List<Reply> list(String line) {
        List<String> words = List.of(line.toLowerCase(Locale.ROOT).split(" "));
        String pattern = words.contains("libraryname") ? words.get(words.indexOf("libraryname") + 1) : "*";
        return libraries.keySet().stream().filter(name -> name.matches(pattern.replace("*", ".*").replace('?', '.')))
                .map(name -> described(name, words.contains("withcode"))).toList();
    }

    private Reply described(String name, boolean withCode) {
        List<Reply> functions = libraries.get(name).keySet().stream().<Reply>map(function -> new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(function)), Reply.entry("description", Reply.NULL),
                Reply.entry("flags", new Reply.Set(List.of()))))).toList();
        List<Reply.Entry> fields = new ArrayList<>(List.of(Reply.entry("library_name", Reply.bulk(name)),
                Reply.entry("engine", Reply.bulk("LUA")), Reply.entry("functions", new Reply.Array(functions))));
        if (withCode) {
            fields.add(Reply.entry("library_code", Reply.bulk(code(name))));
        }
        return new Reply.Map(fields);
    }

    Reply stats() {
        Reply counts = new Reply.Map(List.of(Reply.entry("libraries_count", Reply.integer(libraries.size())),
                Reply.entry("functions_count", Reply.integer(libraries.values().stream().mapToInt(Map::size).sum()))));
        return new Reply.Map(List.of(Reply.entry("running_script", Reply.NULL),
                Reply.entry("engines", new Reply.Map(List.of(Reply.entry("LUA", counts))))));
    }

    /// The texts that a dump holds.
    List<String> codes() {
        return libraries.keySet().stream().map(this::code).toList();
    }

    private String code(String name) {
        return new LibraryStep.Text(name, libraries.get(name), false).toString();
    }
}
