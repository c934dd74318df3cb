package readis.storage.sets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.protocol.Reply;
import readis.storage.TestDatabase;

/// SDIFF chooses between two algorithms. The second needs a large first set and many small others, which the commands of
/// the other properties rarely build.
class DifferenceProperties {

    @Property(tries = 100)
    void theDifferenceIsTheSameForFewAndForManySets(@ForAll @IntRange(min = 1, max = 20) int size,
            @ForAll @Size(max = 8) List<@Size(max = 2) Set<@IntRange(max = 20) Integer>> others) {
        TestDatabase database = new TestDatabase();
        IntStream.range(0, size).forEach(member -> database.given("SADD first " + member));
        StringBuilder command = new StringBuilder("SDIFF first");
        for (int i = 0; i < others.size(); i++) {
            String key = "other" + i;
            others.get(i).forEach(member -> database.given("SADD " + key + " " + member));
            command.append(' ').append(key);
        }

        List<Reply> expected = IntStream.range(0, size)
                .filter(member -> others.stream().noneMatch(other -> other.contains(member)))
                .<Reply>mapToObj(member -> Reply.bulk(String.valueOf(member))).toList();
        assertThat(database.run(command.toString())).isInstanceOfSatisfying(Reply.Set.class,
                members -> assertThat(members.items()).containsExactlyInAnyOrderElementsOf(expected));
    }
}
