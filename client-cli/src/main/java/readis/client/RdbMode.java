package readis.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// `--rdb FILE`: downloads a snapshot by acting as a replica that sends SYNC (Redis: `getRDB`).
///
/// The server frames the snapshot in one of two ways, after any number of keep-alive newlines:
///
///     $<length>\r\n <length bytes>                        from a file
///     $EOF:<40-byte mark>\r\n <bytes> <the same mark>     diskless, when the length is not known in advance
///
/// Unlike redis-cli, it replaces the file only with a complete snapshot, and does not write the mark to stdout.
record RdbMode(String file) implements Mode {

    private static final int MARK_LENGTH = 40;
    private static final int CHUNK_SIZE = 64 * 1024;
    private static final int LONGEST_HEADER = 4096;

    @Override
    public int run(Session session, Progress progress) throws IOException {
        configure(session, progress, "capa", "eof");
        configure(session, progress, "rdb-only", "1");
        if (file.equals("-")) {
            progress.printLine(download(session.connection(), progress, progress::show));
            return 0;
        }
        try (OutputFile output = OutputFile.open(file)) {
            String result = download(session.connection(), progress, output::write);
            output.commit();
            progress.printLine(result);
            return 0;
        }
    }

    /// An older server may refuse; SYNC works anyway.
    private static void configure(Session session, Progress progress, String option, String value) throws IOException {
        progress.printLine("sending REPLCONF " + option + " " + value);
        if (session.ask(Request.of("REPLCONF", option, value)) instanceof Reply.Error(Bytes text)) {
            progress.printLine("REPLCONF " + option + " error: " + text);
        }
    }

    /// Returns the message that reports success.
    private String download(SocketConnection connection, Progress progress, Consumer<Bytes> output) throws IOException {
        connection.send(Request.of("SYNC"));
        String header = readHeader(connection, progress);
        if (header.matches("\\$EOF:.{" + MARK_LENGTH + "}")) {
            progress.printLine("SYNC sent to master, writing bytes of bulk transfer until EOF marker to '" + file + "'");
            Bytes mark = Bytes.ofLatin1(header.substring(header.length() - MARK_LENGTH));
            return "Transfer finished with success after " + copyUntil(mark, connection, progress, output) + " bytes";
        }
        if (!header.matches("\\$[1-9][0-9]{0,17}")) {
            throw new Failure("SYNC with master failed: " + header);
        }
        long length = Long.parseLong(header.substring(1));
        progress.printLine("SYNC sent to master, writing " + length + " bytes to '" + file + "'");
        copy(length, connection, progress, output);
        return "Transfer finished with success.";
    }

    private static String readHeader(SocketConnection connection, Progress progress) throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.length() < LONGEST_HEADER) {
            ByteBuffer next = ByteBuffer.allocate(1);
            fill(next, connection);
            if (next.get(0) != '\n') {
                line.append((char) (next.get(0) & 0xff));
            } else if (line.isEmpty()) {
                progress.update("waiting for the server to create the snapshot");
            } else {
                break;
            }
        }
        return line.toString().strip();
    }

    private static void copy(long length, SocketConnection connection, Progress progress, Consumer<Bytes> output)
            throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(CHUNK_SIZE);
        for (long copied = 0; copied < length; copied += buffer.position()) {
            progress.update("%,d of %,d bytes received", copied, length);
            fill(buffer.clear().limit((int) Math.min(CHUNK_SIZE, length - copied)), connection);
            output.accept(Bytes.copyOf(buffer.array(), 0, buffer.position()));
        }
    }

    /// Always holds back the last 40 bytes, which may be the mark. Returns the length of the snapshot.
    private static long copyUntil(Bytes mark, SocketConnection connection, Progress progress, Consumer<Bytes> output)
            throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(CHUNK_SIZE);
        long copied = 0;
        while (!mark.equals(Bytes.copyOf(buffer.array(), 0, buffer.position()))) {
            progress.update("%,d bytes received", copied);
            fill(buffer, connection);
            int data = Math.max(0, buffer.position() - MARK_LENGTH);
            output.accept(Bytes.copyOf(buffer.array(), 0, data));
            buffer.flip().position(data).compact();
            copied += data;
        }
        return copied;
    }

    private static void fill(ByteBuffer buffer, SocketConnection connection) throws IOException {
        if (connection.read(buffer) < 0) {
            throw new IOException("Server closed the connection before the end of the snapshot");
        }
    }
}
