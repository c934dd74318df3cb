package readis.figures;

import java.util.List;

/// The logs in the run of `docs/examples/consensus/earlier-term.txt`: an entry on a majority is overwritten.
///
/// The answer of exercise 16b is on no module's class path, so this figure states the logs instead of computing them.
/// Compare them with the run's `--trace` when the script or the answer changes.
final class EarlierTermFigure {

    /// One entry, or several consecutive ones of the same term.
    private record Cell(int term, String writes) {
    }

    private record Node(List<Cell> log, String state) {
    }

    private static final List<String> INDEXES = List.of("1", "2", "3", "4", "5–33", "34–41", "42");
    private static final List<Integer> EDGES = List.of(40, 80, 124, 172, 216, 278, 348, 388);
    private static final List<String> TERM_COLORS = List.of("blue", "amber", "green", "red");
    private static final int TOP = 22;
    private static final int ROW_HEIGHT = 54;
    private static final int CELL_HEIGHT = 26;

    private static final String NO_OP = "--";
    private static final List<Cell> N0_IN_TERM_3 = List.of(new Cell(1, NO_OP), new Cell(1, "w1"), new Cell(1, "w2"),
            new Cell(1, "w3"), new Cell(1, "w4–32"), new Cell(1, "w33–40"), new Cell(3, NO_OP));
    private static final List<Cell> N0_IN_TERM_1 = N0_IN_TERM_3.subList(0, 6);
    private static final List<Cell> FIRST_BATCH = N0_IN_TERM_3.subList(0, 5);
    private static final List<Cell> FIRST_ENTRY = N0_IN_TERM_3.subList(0, 1);
    private static final List<Cell> N2_IN_TERM_4 =
            List.of(new Cell(1, NO_OP), new Cell(2, NO_OP), new Cell(2, "w41"), new Cell(4, NO_OP));
    private static final List<Cell> N2_IN_TERM_2 = N2_IN_TERM_4.subList(0, 3);

    Figure draw() {
        Figure figure = new Figure("A majority does not commit an entry of an earlier term", TOP + 3 * ROW_HEIGHT);
        figure.step("Term 1: n0 collects 40 writes", logs(
                new Node(N0_IN_TERM_1, "leader of term 1; cut off"),
                new Node(FIRST_ENTRY, "follower"),
                new Node(FIRST_ENTRY, "follower")),
                "A box shows an entry's term and its write, and each term has a color. No other node gets these writes.");
        figure.step("Term 2: n2 is elected", logs(
                new Node(N0_IN_TERM_1, "cut off"),
                new Node(FIRST_ENTRY, "votes for n2"),
                new Node(N2_IN_TERM_2, "leader of term 2")),
                "n2 appends its empty entry and w41, but is cut off before n1 gets either.");
        figure.step("Term 3: w1 reaches a majority", logs(
                new Node(N0_IN_TERM_3, "leader of term 3; the mutant acknowledges w1 to w32"),
                new Node(FIRST_BATCH, "has voted for n0"),
                new Node(N2_IN_TERM_2, "cut off")),
                "n0 is elected again, and sends n1 the first 32 entries that it lacks. They keep their term, 1. "
                        + "Is w1 safe?");
        figure.step("Term 4: n2 overwrites w1", logs(
                new Node(N0_IN_TERM_3, "cut off"),
                new Node(N2_IN_TERM_4, "has voted for n2"),
                new Node(N2_IN_TERM_4, "leader of term 4; acknowledges w41")),
                "n2 gets n1's vote, and replaces n1's log from index 2 on. 32 acknowledged writes are lost.");
        figure.step("Instead, with rule 5: n0 waits", logs(
                new Node(N0_IN_TERM_3, "leader of term 3; acknowledges w1 to w40"),
                new Node(N0_IN_TERM_3, "last term 3: will refuse to vote for n2"),
                new Node(N2_IN_TERM_2, "last term 2")),
                "After step 3, n0 commits nothing new until n1 has entry 42, of term 3. Then n2 cannot win.");
        return figure;
    }

    private static Drawing logs(Node... nodes) {
        Drawing drawing = new Drawing();
        drawing.text(Drawing.LEFT, TOP - 8, "index", "small faint");
        for (int column = 0; column < INDEXES.size(); column++) {
            drawing.text(EDGES.get(column) + width(column) / 2, TOP - 8, INDEXES.get(column), "small faint middle");
        }
        for (int id = 0; id < nodes.length; id++) {
            int y = TOP + id * ROW_HEIGHT;
            drawing.text(Drawing.LEFT, y + 17, "n" + id, "bold");
            for (int column = 0; column < nodes[id].log().size(); column++) {
                Cell cell = nodes[id].log().get(column);
                drawing.cell(EDGES.get(column), y, width(column), CELL_HEIGHT, cell.term() + " " + cell.writes(),
                        TERM_COLORS.get(cell.term() - 1) + " small");
            }
            drawing.text(EDGES.getFirst(), y + CELL_HEIGHT + 14, nodes[id].state(), "small faint");
        }
        return drawing;
    }

    private static double width(int column) {
        return EDGES.get(column + 1) - EDGES.get(column) - 3;
    }
}
