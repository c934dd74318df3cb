package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.kit.Task;
import readis.storage.sortedsets.Railway.Stop;

/// Task 4: after `insert`, the list must equal one built directly from the same members.
@Task(4)
class OpeningTest {

    @Test
    void theFirstStationOfAll() {
        opens(List.of(), Railway.stop("a", 1, 1));
    }

    @Test
    void onTheSlowLineTheExpressOnlyGetsLonger() {
        opens(Railway.PICTURE, Railway.stop("dd", 2, 1));
    }

    @Test
    void onTheExpressLineALinkIsCutInTwo() {
        opens(Railway.PICTURE, Railway.stop("dd", 2, 2));
        opens(Railway.PICTURE, Railway.stop("dd", 2, 3));
    }

    @Test
    void higherThanAllOthersItHasALineOfItsOwn() {
        opens(Railway.PICTURE, Railway.stop("dd", 2, 4));
    }

    @Test
    void aMovedMemberMayNeedSeveralNewLevels() {
        Stop low = Railway.stop("a", 1, 1);
        Stop tall = Railway.stop("b", 2, 4);
        Railway yours = Railway.of(List.of(low));
        yours.reopen(tall);
        assertThat(yours.drawing()).as("existing nodes on 4 levels are inserted into a list with 1 level")
                .isEqualTo(Railway.of(List.of(low, tall)).drawing());
    }

    @ParameterizedTest
    @CsvSource({"A, 0, 1", "A, 0, 2", "A, 0, 4", "z, 99, 1", "z, 99, 2", "z, 99, 3", "z, 99, 4"})
    void atBothEndsOfTheLine(String member, double score, int levels) {
        opens(Railway.PICTURE, Railway.stop(member, score, levels));
    }

    @Test
    void whoSharesAScoreStandsInTheOrderOfBytes() {
        opens(Railway.PICTURE, Railway.stop("ab", 1, 2));
        opens(Railway.PICTURE, Railway.stop("b", 2, 2));
        opens(Railway.PICTURE, Railway.stop("cc", 2, 2));
    }

    @Test
    void aWholeRailwayInAnyOrder() {
        Railway yours = new Railway();
        List<Stop> stops = new ArrayList<>();
        for (int i : new int[] {3, 0, 5, 2, 4, 1}) {
            stops.add(Railway.PICTURE.get(i));
            yours.open(Railway.PICTURE.get(i));
            assertThat(yours.drawing()).as("when %s has come", Railway.PICTURE.get(i).name())
                    .isEqualTo(Railway.of(Railway.sorted(stops)).drawing());
        }
    }

    private static void opens(List<Stop> before, Stop opened) {
        Railway yours = Railway.of(before);
        String old = yours.drawing();
        yours.open(opened);
        List<Stop> after = new ArrayList<>(before);
        after.add(opened);
        assertThat(yours.drawing()).as("%s(%s) comes with %d levels into %s", opened.name(), opened.score(),
                opened.levels(), old).isEqualTo(Railway.of(Railway.sorted(after)).drawing());
    }
}
