package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Task;
import readis.storage.sortedsets.Railway.Stop;

/// Task 5: after `unlink`, the list must look as if the member had never been inserted.
@Task(5)
class ClosingTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c", "d", "e", "f"})
    void theOthersAreAsIfItHadNeverBeen(String member) {
        Railway yours = Railway.of(Railway.PICTURE);
        String old = yours.drawing();
        yours.close(member);
        List<Stop> rest = Railway.PICTURE.stream().filter(stop -> !stop.name().equals(member)).toList();
        assertThat(yours.drawing()).as("%s goes from %s", member, old).isEqualTo(Railway.of(rest).drawing());
    }

    @Test
    void theLastOneLeavesNothing() {
        Railway yours = Railway.of(List.of(Railway.stop("a", 1, 5)));
        yours.close("a");
        assertThat(yours.drawing()).isEqualTo(new Railway().drawing());
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "0, 2", "2, 2", "1, 4", "4, 2", "5, 1", "3, 0"})
    void aStretchGoesByOneWay(int rank, int count) {
        Railway yours = Railway.of(Railway.PICTURE);
        String old = yours.drawing();
        List<String> gone = new ArrayList<>();
        yours.list().remove(rank, count, node -> gone.add(Railway.name(node)));
        List<Stop> rest = new ArrayList<>(Railway.PICTURE);
        rest.subList(rank, rank + count).clear();
        assertThat(yours.drawing()).as("%d from rank %d on go from %s", count, rank, old)
                .isEqualTo(Railway.of(rest).drawing());
        assertThat(gone).hasSize(count);
    }

    @Test
    void theTallestMemberCanBeMoved() {
        Stop low = Railway.stop("a", 1, 1);
        Railway yours = Railway.of(List.of(low, Railway.stop("b", 2, 4)));
        yours.list().move(yours.node("b"), 0);
        assertThat(yours.drawing()).as("b, with 4 levels, is removed and inserted before a")
                .isEqualTo(Railway.of(List.of(Railway.stop("b", 0, 4), low)).drawing());
    }
}
