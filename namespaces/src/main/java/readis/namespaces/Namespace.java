package readis.namespaces;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// A name and limits for one numbered database.
record Namespace(String name, int database, Limits limits) {

    /// The request that recreates it.
    Request creation() {
        List<Bytes> words = new ArrayList<>(List.of(Bytes.of("NSCREATE"), Bytes.of(name),
                Bytes.of("DB"), Bytes.of(Integer.toString(database))));
        words.addAll(limits.words());
        return Request.of(words);
    }
}
