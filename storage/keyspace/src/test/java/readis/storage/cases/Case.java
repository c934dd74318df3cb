package readis.storage.cases;

import java.util.List;
import readis.protocol.RespVersion;

/// One command on one key state.
record Case(State state, Line command, RespVersion version) {

    /// A key state, and the commands that lead to it from an empty database.
    record State(String name, List<Line> setup) {
    }

    @Override
    public String toString() {
        return command.text() + " (on " + state.name() + ", " + version + ")";
    }
}
