package readis.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;

/// A client that sends inline commands without waiting for their replies, so that a test can leave it blocked.
final class RawClient implements AutoCloseable {

    private static final int TIMEOUT_MS = 20_000;

    private final Socket socket;
    private final BufferedReader replies;

    RawClient(TestRedis redis) {
        try {
            socket = new Socket(redis.host(), redis.port());
            socket.setSoTimeout(TIMEOUT_MS);
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    RawClient send(String line) {
        try {
            socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
            return this;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// The next line of RESP, or "closed".
    String read() {
        try {
            String line = replies.readLine();
            return line == null ? "closed" : line;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    String ask(String line) {
        return send(line).read();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
