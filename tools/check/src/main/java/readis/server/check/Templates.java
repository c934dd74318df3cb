package readis.server.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Draws a sequence from lines such as `20 times WATCH <key> ; 2> DEL <that key>`. Each line is drawn that many times and
/// the results are shuffled, so every seed meets every kind of fault, and starts the program equally often.
final class Templates {

    private static final Pattern NAME = Pattern.compile("<(that )?([a-z ]+)>");

    private final List<String> definitions;
    private final RandomGenerator random;
    private final Map<String, String> lastDrawn = new HashMap<>();

    /// @param definitions lines such as `<key> a|b`; of several for one name, any is picked
    Templates(List<String> definitions, RandomGenerator random) {
        this.definitions = definitions;
        this.random = random;
    }

    List<String> draw(List<String> lines) {
        List<String> drawn = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" times? ", 2);
            Stream.generate(() -> expand(parts[1])).limit(Integer.parseInt(parts[0])).forEach(drawn::add);
        }
        Collections.shuffle(drawn, random);
        return drawn.stream().flatMap(steps -> Stream.of(steps.split(" ; "))).toList();
    }

    private String expand(String template) {
        return NAME.matcher(RandomSequences.chooseWords(template, random)).replaceAll(name ->
                Matcher.quoteReplacement(name.group(1) == null ? drawName(name.group(2)) : lastDrawn.get(name.group(2))));
    }

    private String drawName(String name) {
        String prefix = "<" + name + ">";
        String text = expand(RandomSequences.pick(definitions.stream().filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip()).toList(), random));
        lastDrawn.put(name, text);
        return text;
    }
}
