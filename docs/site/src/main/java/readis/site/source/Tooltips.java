package readis.site.source;

import static readis.site.Frame.escaped;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import readis.site.Terms;
import readis.site.Terms.Term;

/// The nonstandard names in a file. Each has its standard term as a tooltip, and a folded list repeats the terms for
/// readers without a mouse.
final class Tooltips {

    private record Occurrence(int end, Term term) {
    }

    private final String text;
    private final NavigableMap<Integer, Occurrence> found = new TreeMap<>();

    /// Where two terms overlap, the earlier one in the glossary wins.
    Tooltips(SourceFile file, Terms terms) {
        text = file.text();
        BitSet taken = new BitSet();
        for (Term term : file.name().endsWith(".java") ? terms.of(file.path(), text) : List.<Term>of()) {
            for (MatchResult match : term.pattern().matcher(text).results().toList()) {
                if (taken.get(match.start(), match.end()).isEmpty()) {
                    taken.set(match.start(), match.end());
                    found.put(match.start(), new Occurrence(match.end(), term));
                }
            }
        }
    }

    /// Appends the characters `[start, end)` of the file.
    void append(StringBuilder html, int start, int end) {
        int done = start;
        int first = Objects.requireNonNullElse(found.floorKey(start), start);
        for (Map.Entry<Integer, Occurrence> entry : found.subMap(first, end).entrySet()) {
            int from = Math.max(entry.getKey(), start);
            int to = Math.min(entry.getValue().end(), end);
            if (from < to) {
                html.append(escaped(text.substring(done, from))).append("<abbr title=\"%s\">%s</abbr>"
                        .formatted(escaped(entry.getValue().term().meaning()), escaped(text.substring(from, to))));
                done = to;
            }
        }
        html.append(escaped(text.substring(done, end)));
    }

    /// The folded list of the terms in the whole file, or nothing.
    String list() {
        return list(offset -> true);
    }

    /// The same for the terms at some offsets.
    String list(IntPredicate isShown) {
        String items = found.entrySet().stream().filter(entry -> isShown.test(entry.getKey()))
                .map(entry -> entry.getValue().term()).distinct()
                .sorted(Comparator.comparing(Term::name, String.CASE_INSENSITIVE_ORDER))
                .map(term -> "<dt>%s</dt><dd>%s</dd>\n".formatted(escaped(term.name()), escaped(term.meaning())))
                .collect(Collectors.joining());
        return items.isEmpty() ? "" : "<details class=\"terms\"><summary>Standard terms for names with a dotted underline"
                + "</summary><dl>\n" + items + "</dl></details>\n";
    }
}
