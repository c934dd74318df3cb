package readis.server.network;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Encrypts nothing, and records where TLS would have been used.
final class RecordingEncryption implements Encryption {

    private final List<String> calls = new ArrayList<>();

    /// Removes and returns the names of the methods that were called.
    List<String> takeCalls() {
        List<String> taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }

    @Override
    public void reload() {
        calls.add("reload");
    }

    @Override
    public void acceptClient(TransportSocket accepted, Consumer<TransportSocket> handler) {
        calls.add("acceptClient");
        handler.accept(accepted);
    }

    @Override
    public void acceptNode(TransportSocket accepted, Consumer<TransportSocket> handler) {
        calls.add("acceptNode");
        handler.accept(accepted);
    }

    @Override
    public TransportSocket connect(TransportSocket connecting) {
        calls.add("connect");
        return connecting;
    }
}
