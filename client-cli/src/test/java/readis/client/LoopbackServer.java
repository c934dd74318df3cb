package readis.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import readis.client.RealRedis.Outcome;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestLimits;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;

/// Like [ScriptedServer], but on a socket, so that a test can run the whole command line. It serves one connection at a
/// time. A request is a list of words, with one character per byte.
final class LoopbackServer implements AutoCloseable {

    /// In place of a reply: the server ends the connection.
    static final Reply HANG_UP = Reply.NONE;

    /// Ends the test if a faulty client waits for a reply that is not due.
    private static final int TIMEOUT_MS = 30_000;

    /// What a run of the client printed and returned, and the requests that the server received.
    record Run(String out, String err, int status, List<List<String>> requests) {
        List<String> requestLines() {
            return requests.stream().map(words -> String.join(" ", words)).toList();
        }
    }

    @FunctionalInterface
    interface Script {
        List<Reply> answer(List<String> request);
    }

    private final ServerSocket listener;
    private final Script script;
    private final List<List<String>> requests = Collections.synchronizedList(new ArrayList<>());

    LoopbackServer(Script script) throws IOException {
        this(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()), script);
    }

    LoopbackServer(ServerSocket listener, Script script) {
        this.listener = listener;
        this.script = script;
        Thread.ofPlatform().daemon().start(this::acceptConnections);
    }

    /// A script that replies OK, except to ECHO, which `--pipe` needs.
    static List<Reply> acceptAll(List<String> request) {
        return List.of(request.getFirst().equals("ECHO") ? Reply.bulk(request.getLast()) : Reply.OK);
    }

    /// Runs our client against a new server.
    static Run run(Script script, String input, List<String> arguments) throws IOException {
        try (LoopbackServer server = new LoopbackServer(script)) {
            return server.runClient(Map.of(), input, arguments);
        }
    }

    Run runClient(Map<String, String> environment, String input, List<String> arguments) {
        Outcome outcome = OurClient.run(environment, input, Inputs.concat(List.of("-p", port()), arguments));
        return new Run(outcome.out(), outcome.err(), outcome.status(), requests());
    }

    List<List<String>> requests() {
        return List.copyOf(requests);
    }

    SocketConnection connect() throws IOException {
        return SocketConnection.open(new Address.Tcp(listener.getInetAddress().getHostAddress(), listener.getLocalPort()));
    }

    SocketAddress address() {
        return listener.getLocalSocketAddress();
    }

    String port() {
        return Integer.toString(listener.getLocalPort());
    }

    private void acceptConnections() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.setSoTimeout(TIMEOUT_MS);
                client.setTcpNoDelay(true);
                serve(client);
            } catch (IOException gone) {
                // The test checks what the client made of it.
            }
        }
    }

    private void serve(Socket client) throws IOException {
        RequestDecoder decoder = new RequestDecoder();
        ByteBuffer input = ByteBuffer.allocate(16 * 1024);
        ReadableByteChannel channel = Channels.newChannel(client.getInputStream());
        while (channel.read(input) > 0) {
            input.flip();
            while (decoder.decode(input, RequestLimits.DEFAULT) instanceof Decoded.Complete<Request>(Request request)) {
                if (!client.isOutputShutdown()) {
                    answer(request.words().stream().map(Bytes::toLatin1).toList(), client);
                }
            }
            input.compact();
        }
    }

    private void answer(List<String> request, Socket client) throws IOException {
        requests.add(request);
        for (Reply reply : script.answer(request)) {
            if (reply.equals(HANG_UP)) {
                client.shutdownOutput();
            } else {
                WireBuffer wire = new WireBuffer();
                ReplyEncoder.encode(reply, RespVersion.RESP3, wire);
                client.getOutputStream().write(wire.takeAll());
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
