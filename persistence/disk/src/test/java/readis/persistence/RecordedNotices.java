package readis.persistence;

import java.util.ArrayList;
import java.util.List;

/// The log messages of a subsystem. Warnings begin with `#`, as in Redis's log.
public final class RecordedNotices implements Notices {

    private final List<String> lines = new ArrayList<>();

    @Override
    public void notice(String text) {
        lines.add(text);
    }

    @Override
    public void warning(String text) {
        lines.add("# " + text);
    }

    /// The messages since the last call.
    public List<String> take() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
