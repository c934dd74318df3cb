package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantTest {

    private static final String PAGE = """
            # It counts wrongly

            Loses: 2, 3

            In `toy.Counter`:

            ```java
            return 2;
            ```

            ```java
            int wrong = 3;
            return wrong;
            ```
            """;

    @TempDir
    private Path root;

    @Test
    void usage() {
        Sources right = ToyCourse.in(root).course().sources(ToyCourse.in(root).exercise());
        Mutant mutant = Mutant.parse("counts-wrongly", PAGE);
        assertThat(mutant.isSolution()).isTrue();
        assertThat(mutant.loses()).containsExactly(2, 3);
        assertThat(mutant.sources(right).get(ToyCourse.TYPE))
                .isEqualTo(right.of(ToyCourse.TYPE).replace("return 2;", "int wrong = 3;\n        return wrong;"));
    }

    @Test
    void withoutLossesItIsABugToPlant() {
        assertThat(Mutant.parse("bug", PAGE.replace("Loses: 2, 3", "")).isSolution()).isFalse();
    }

    @Test
    void linesThatStandTwiceAreAMistakeOfTheAuthor() {
        Sources right = ToyCourse.in(root).course().sources(ToyCourse.in(root).exercise());
        Mutant mutant = Mutant.parse("bug", PAGE.replace("return 2;", "}"));
        assertThatExceptionOfType(KitException.class).isThrownBy(() -> mutant.sources(right))
                .withMessageContaining("times in toy.Counter");
    }

    @Test
    void aFenceWithoutASecondIsAMistakeOfTheAuthor() {
        assertThatExceptionOfType(KitException.class).isThrownBy(() -> Mutant.parse("bug",
                PAGE.substring(0, PAGE.lastIndexOf("```java")))).withMessageContaining("one is missing");
    }

    @Test
    void oneBlockReplacesABodyOrAWholeFile() {
        Mutant body = Mutant.parse("lazy", "Body of `toy.Counter#two`:\n\n```java\nreturn 0;\n```\n");
        assertThat(body.applyTo(ToyCourse.TYPE, ToyCourse.ANSWER))
                .isEqualTo(ToyCourse.ANSWER.replace("return 2;", "return 0;"));
        Mutant whole = Mutant.parse("lazy", "All of `toy.Counter`:\n\n```java\nclass Counter { }\n```\n");
        assertThat(whole.applyTo(ToyCourse.TYPE, ToyCourse.ANSWER)).isEqualTo("class Counter { }\n");
    }
}
