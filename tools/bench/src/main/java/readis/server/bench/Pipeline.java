package readis.server.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.nodes.BlockingClient;

/// Requests that are encoded once and sent many times. An ECHO marks their end, because a subscriber gets more replies than
/// it has sent requests.
final class Pipeline {

    private static final String END = "end of the pipeline";
    private static final Reply LAST_REPLY = Reply.bulk(END);

    private final int depth;
    private final byte[] encoded;

    /// @param depth how often `requests` are repeated
    Pipeline(List<Request> requests, int depth) {
        WireBuffer buffer = new WireBuffer();
        for (int i = 0; i < depth; i++) {
            requests.forEach(request -> RequestEncoder.encode(request, buffer));
        }
        RequestEncoder.encode(Request.of("ECHO", END), buffer);
        this.depth = depth;
        this.encoded = buffer.takeAll();
    }

    int depth() {
        return depth;
    }

    /// Sends the requests, and returns their replies.
    ///
    /// @throws IOException if one of them is an error
    List<Reply> run(BlockingClient client) throws IOException {
        WireBuffer buffer = new WireBuffer();
        buffer.write(encoded);
        client.send(buffer);
        List<Reply> replies = new ArrayList<>();
        for (Reply reply = client.reply(); !reply.equals(LAST_REPLY); reply = client.reply()) {
            replies.add(reply);
        }
        return replies;
    }
}
