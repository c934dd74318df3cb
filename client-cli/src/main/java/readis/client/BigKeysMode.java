package readis.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jline.utils.Signals;
import readis.client.KeyStatistics.ValueType;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// `--bigkeys`: scans the keys and reports the biggest of each type (Redis: `findBigKeys`).
///
/// Each page costs three round trips: SCAN, a pipeline of TYPE, and a pipeline of STRLEN, LLEN and so on. Ctrl-C ends the
/// scan early, with a summary of the keys so far.
final class BigKeysMode implements Mode {

    private static final int PAGES_PER_PAUSE = 100;
    private static final String BANNER = """

            # Scanning all keys for the biggest key and the average size of each type.
            # To reduce the load on the server, -i 0.1 pauses for 0.1 seconds
            # after every 100 SCANs.
            """;

    private record Key(Bytes name, ValueType type) {
    }

    private final KeyScan scan;
    private final Repetition repetition;
    private final KeyStatistics statistics = new KeyStatistics();
    private volatile boolean isCancelled;

    BigKeysMode(KeyScan scan, Repetition repetition) {
        this.scan = scan;
        this.repetition = repetition;
    }

    @Override
    public int run(Session session, Progress progress) throws IOException {
        Reply size = session.require("Couldn't determine DBSIZE", Request.of("DBSIZE"));
        long total = size instanceof Reply.Int(long keys) ? keys : 0;
        Object previousHandler = Signals.register("INT", this::cancel);
        try {
            progress.showLine(BANNER);
            while (scan.hasNext() && !isCancelled) {
                samplePage(session, progress, statistics.percentOf(total));
                progress.update("%s %,d of %,d keys sampled", statistics.percentOf(total), statistics.sampled(), total);
            }
        } finally {
            Signals.unregister("INT", previousHandler);
        }
        progress.showLine("\n-------- summary -------\n");
        progress.showLine((isCancelled ? statistics.percentOf(total) + " " : "") + statistics.summary());
        return 0;
    }

    /// A second Ctrl-C ends the process, in case the server no longer replies.
    private void cancel() {
        isCancelled = true;
        Signals.registerDefault("INT");
    }

    private void samplePage(Session session, Progress progress, String percent) throws IOException {
        List<Key> keys = withTypes(scan.next(session), session);
        Iterator<Reply> sizes = session.ask(keys.stream().filter(key -> key.type().hasSize())
                .map(key -> request(key.type().sizeCommand(), key.name())).toList()).iterator();
        for (Key key : keys) {
            long size = key.type().hasSize() ? size(key, sizes.next(), progress) : 0;
            statistics.add(key.name(), key.type(), size).ifPresent(record -> progress.showLine(percent + " " + record));
            if (statistics.sampled() % 1_000_000 == 0) {
                progress.showLine(percent + " Sampled " + statistics.sampled() + " keys so far");
            }
        }
        if (scan.pages() % PAGES_PER_PAUSE == 0) {
            repetition.pause();
        }
    }

    /// Omits the keys that were deleted since SCAN returned them.
    private static List<Key> withTypes(List<Bytes> names, Session session) throws IOException {
        List<Reply> types = session.ask(names.stream().map(name -> request("TYPE", name)).toList());
        List<Key> keys = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            if (!(types.get(i) instanceof Reply.Simple(Bytes type))) {
                throw new Failure("TYPE returned an error: " + RawFormat.text(types.get(i), "").toString().strip());
            }
            if (!type.equalsIgnoreCase("none")) {
                keys.add(new Key(names.get(i), ValueType.named(type.toString())));
            }
        }
        return keys;
    }

    private static long size(Key key, Reply reply, Progress progress) {
        if (reply instanceof Reply.Int(long size)) {
            return size;
        }
        progress.printLine("Warning:  %s on '%s' failed (may have changed type)"
                .formatted(key.type().sizeCommand(), key.name()));
        return 0;
    }

    private static Request request(String command, Bytes key) {
        return Request.of(List.of(Bytes.of(command), key));
    }
}
