package readis.storage.streams;

import java.util.Arrays;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// An entry as it was added.
///
/// @param words its fields and their values in turn
public record StreamEntry(StreamId id, List<Bytes> words) {

    /// The entry as XRANGE and all others show it.
    Reply reply() {
        Reply[] bulks = new Reply[words.size()];
        Arrays.setAll(bulks, i -> Reply.bulk(words.get(i)));
        return Reply.array(Reply.bulk(id.bytes()), Reply.array(bulks));
    }
}
