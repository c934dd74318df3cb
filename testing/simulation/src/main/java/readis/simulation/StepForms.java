package readis.simulation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The forms of a script's steps. It checks a step word by word, so that an error names the word that is wrong.
///
/// @param nodes the words that stand for a node
record StepForms(List<String> nodes) {

    private static final List<String> FAULTS = List.of("partition NODES | NODES", "cut NODE NODE", "delay NODE TIME",
            "jitter NODE TIME", "throttle NODE COUNT", "reset NODE COUNT", "unresolve NODE", "crash NODE [after COUNT]",
            "kill NODE [after COUNT]", "pause NODE", "resume NODE", "skew NODE [-]TIME", "slow NODE TIME",
            "fill NODE [at fsync]");
    private static final List<String> OTHERS = List.of("expect TEXT", "wait TIME", "until TEXT",
            "load [keys COUNT] [databases COUNT] [pause TIME] [values COUNT] [mix COUNT] [batch COUNT]",
            "heal", "restart NODE", "migrate KEY NODE", "in TIME FAULT", "drill DRILL");
    private static final List<String> DRILLS = List.of("failover NODE", "migrate KEY NODE");
    private static final String TIME = "\\d{1,6}ms|\\d{1,3}s";

    /// @throws IllegalArgumentException with the cause
    void check(List<String> step) {
        String verb = step.getFirst();
        if (verb.endsWith(">")) {
            checkWord("NODE", verb.substring(0, verb.length() - 1));
            require(step.size() > 1, "a command must follow " + verb);
        } else {
            require(!verb.contains(">"), "write a space after the prompt, as in: a> PING");
            check(step, Stream.concat(OTHERS.stream(), FAULTS.stream()).toList());
        }
    }

    private void check(List<String> step, List<String> forms) {
        String verb = step.getFirst();
        String form = forms.stream().filter(known -> verb(known).equals(verb)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(unknown(verb, forms)));
        try {
            // A bracketed option is one part.
            List<String> parts = List.of(form.split(" (?![^\\[]*])"));
            int end = match(parts.subList(1, parts.size()), step);
            require(end == step.size(), "'" + String.join(" ", step.subList(end, step.size())) + "' does not belong here");
        } catch (IllegalArgumentException wrong) {
            boolean isInNestedStep = (verb.equals("in") && step.size() > 2) || (verb.equals("drill") && step.size() > 1);
            throw isInNestedStep ? wrong
                    : new IllegalArgumentException(wrong.getMessage() + ". The form is: " + form, wrong);
        }
    }

    private String unknown(String verb, List<String> forms) {
        if (nodes.contains(verb)) {
            return "a command needs a prompt, as in: " + verb + "> PING";
        }
        String verbs = forms.stream().map(StepForms::verb).collect(Collectors.joining(", "));
        String kind = forms.equals(FAULTS) ? "a fault: " : forms.equals(DRILLS) ? "a drill: " : "NODE> COMMAND, ";
        return "unknown step '" + verb + "'. Use " + kind + verbs;
    }

    /// Returns how many words of the step match the parts.
    private int match(List<String> parts, List<String> step) {
        int next = 1;
        for (String part : parts) {
            if (part.endsWith("]")) {
                List<String> option = List.of(part.substring(1, part.length() - 1).split(" "));
                if (next < step.size() && step.get(next).equals(option.getFirst())) {
                    next = match(option.getLast(), step, next + 1);
                }
            } else {
                next = match(part, step, next);
            }
        }
        return next;
    }

    private int match(String part, List<String> step, int next) {
        require(next < step.size(), part + " is missing");
        if (part.equals("FAULT") || part.equals("DRILL")) {
            check(step.subList(next, step.size()), part.equals("FAULT") ? FAULTS : DRILLS);
        } else if (!part.equals("TEXT")) {
            checkWord(part, step.get(next));
            boolean hasMoreNodes = part.equals("NODES") && next + 1 < step.size() && !step.get(next + 1).equals("|");
            return hasMoreNodes ? skipNodes(step, next + 1) : next + 1;
        }
        return step.size();
    }

    private int skipNodes(List<String> step, int from) {
        List<String> words = step.stream().skip(from).takeWhile(word -> !word.equals("|")).toList();
        words.forEach(word -> checkWord("NODE", word));
        return from + words.size();
    }

    private void checkWord(String part, String word) {
        String quoted = "'" + word + "'";
        switch (part) {
            case "NODE", "NODES" -> require(nodes.contains(word),
                    quoted + " is not a node; use " + String.join(", ", nodes));
            case "TIME", "[-]TIME" -> require(word.matches(part.equals("TIME") ? TIME : "-?(" + TIME + ")"),
                    quoted + " is not a time: use a whole number with a unit, such as 200ms or 5s, below 1000s");
            case "COUNT" -> require(word.matches("[1-9]\\d{0,8}"), quoted + " is not a number from 1 to 999999999");
            case "KEY" -> require(word.matches("[\\w:{}-]+"), quoted + " may have only letters, digits and _:{}-");
            default -> require(word.equals(part), "expected '" + part + "' instead of " + quoted);
        }
    }

    private static String verb(String form) {
        return form.split(" ", 2)[0];
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
