package readis.site.source;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static readis.site.Frame.escaped;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import readis.site.recording.Lines;
import readis.site.recording.Recording.Step;
import readis.site.recording.Recording.Value;

/// Puts the steps of one moment beside their statements. Of each method, one call is visible.
///
/// @param isVisible whether the page opens with this moment
/// @param hasFailed whether the run ended in it; then each method opens with its last call, not its first
record MomentSteps(int moment, List<Step> steps, boolean isVisible, boolean hasFailed) {

    /// The summary of a call ends when a statement runs more often. The rest shows only while the reader steps.
    private static final int MOST_ROUNDS = 12;

    static boolean isIn(Step step, Member method) {
        return step.lines().file().equals(method.file().path()) && method.lines().contains(step.lines().first());
    }

    /// Each call as indexes into the steps.
    private List<List<Integer>> calls(Member method) {
        Map<Integer, List<Integer>> byCall = IntStream.range(0, steps.size()).boxed()
                .filter(index -> isIn(steps.get(index), method))
                .collect(groupingBy(index -> steps.get(index).call(), LinkedHashMap::new, toList()));
        return List.copyOf(byCall.values());
    }

    private int opening(List<List<Integer>> calls) {
        return hasFailed ? calls.size() - 1 : 0;
    }

    boolean runs(Member method) {
        return steps.stream().anyMatch(step -> isIn(step, method));
    }

    /// Those of an element that is visible only in this moment.
    String attributes() {
        return "data-moment=\"%s\"%s".formatted(moment, isVisible ? "" : " hidden");
    }

    /// The line above a method that says which call it shows. The method must have run.
    String caption(Member method) {
        List<List<Integer>> calls = calls(method);
        StringBuilder html = new StringBuilder();
        for (int call = 0; call < calls.size(); call++) {
            List<Integer> indexes = calls.get(call);
            String node = steps.get(indexes.getFirst()).node();
            html.append("<span%s>call %s of %s%s%s</span>".formatted(call == opening(calls) ? "" : " hidden", call + 1,
                    calls.size(), node.isEmpty() ? "" : " <em>on %s</em>".formatted(escaped(node)),
                    firstRounds(indexes).equals(indexes) ? "" : "<i>, the first %s rounds</i>".formatted(MOST_ROUNDS)));
        }
        return "<p class=\"calls\" data-opening=\"%s\" %s>%s</p>\n".formatted(opening(calls), attributes(), html);
    }

    private List<Integer> firstRounds(List<Integer> call) {
        Map<Lines, Integer> rounds = new HashMap<>();
        return call.stream().takeWhile(index -> rounds.merge(steps.get(index).lines(), 1, Integer::sum) <= MOST_ROUNDS)
                .toList();
    }

    void mark(CodeListing listing, Member method) {
        List<List<Integer>> calls = calls(method);
        Map<Lines, List<String>> rows = new LinkedHashMap<>();
        for (int call = 0; call < calls.size(); call++) {
            List<Integer> summary = firstRounds(calls.get(call));
            boolean isShown = isVisible && call == opening(calls);
            String inSummary = isShown ? "summary shown" : "summary";
            for (int index : calls.get(call)) {
                rows.computeIfAbsent(steps.get(index).lines(), _ -> new ArrayList<>())
                        .add(row(index, call, summary.contains(index) ? inSummary : ""));
            }
            if (isShown) {
                summary.stream().map(index -> steps.get(index).lines()).distinct()
                        .forEach(lines -> listing.mark(lines, "ran"));
            }
        }
        rows.forEach((lines, html) -> listing.beside(lines.last(), "<small class=\"values\" data-lines=\"%s\" %s>%s</small>"
                .formatted(lines.last() - lines.first() + 1, attributes(), String.join("", html))));
    }

    /// `data-inner` counts the steps that run within this one.
    private String row(int index, int call, String classes) {
        Step step = steps.get(index);
        long inner = steps.stream().skip(index + 1L).takeWhile(later -> later.depth() > step.depth()).count();
        String values = step.values().stream().map(MomentSteps::html).collect(joining());
        return "<samp data-step=\"%1$s\" data-call=\"%2$s\" data-inner=\"%3$s\" class=\"%4$s\"><i>#%1$s</i>%5$s</samp>"
                .formatted(index + 1, call, inner, classes, values);
    }

    /// An `outcome` stays hidden until the reader has passed the inner steps.
    private static String html(Value value) {
        if (value.before().isEmpty()) {
            return " <span class=\"outcome\">%s <b>%s</b></span>".formatted(escaped(value.label()), escaped(value.text()));
        }
        String change = escaped(value.text().substring(value.before().length()));
        return " <span>%s <b>%s</b>%s</span>".formatted(escaped(value.label()), escaped(value.before()),
                change.isEmpty() ? "" : "<b class=\"outcome\">" + change + "</b>");
    }
}
