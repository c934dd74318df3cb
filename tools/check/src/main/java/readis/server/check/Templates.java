package readis.server.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Draws a sequence from lines such as `20 times WATCH <key> ; 2> <write>`. Each line is drawn that many times and the
/// results are shuffled, so every seed meets every kind of fault, and starts the program equally often.
///
/// @param definitions lines such as `<key> a|b`; of several for one name, any is picked
record Templates(List<String> definitions, RandomGenerator random) {

    private static final Pattern NAME = Pattern.compile("<[a-z ]+>");

    List<String> draw(List<String> lines) {
        List<String> drawn = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" times? ", 2);
            Stream.generate(() -> RandomSequences.chooseWords(expand(parts[1]), random))
                    .limit(Integer.parseInt(parts[0])).forEach(drawn::add);
        }
        Collections.shuffle(drawn, random);
        return drawn.stream().flatMap(steps -> Stream.of(steps.split(" ; "))).toList();
    }

    private String expand(String template) {
        return NAME.matcher(template).replaceAll(name -> Matcher.quoteReplacement(expand(RandomSequences.pick(
                definitions.stream().filter(line -> line.startsWith(name.group()))
                        .map(line -> line.substring(name.group().length()).strip()).toList(), random))));
    }
}
