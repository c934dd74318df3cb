package readis.server.check.model;

import java.util.List;
import java.util.Optional;

/// A master that accepts writes only while its one replica, client 5, is connected.
final class MasterRole implements Role {

    private static final String REFUSAL = "NOREPLICAS...";
    /// A write that changes nothing.
    private static final String PROBE = "DEL missing";

    private final Script script;
    private boolean hasReplica;

    MasterRole(Script script) {
        this.script = script;
    }

    @Override
    public boolean perform(String step) {
        switch (step) {
            case "-- a replica connects --" -> connect();
            case "-- the replica disconnects --" -> disconnect();
            // It has no reply, and does not make an ordinary client a replica.
            case "REPLCONF ACK 0" -> script.add("> " + step);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void connect() {
        if (!hasReplica) {
            script.add("-- replica 5 sends PING and REPLCONF --");
            script.add("5> PSYNC ? -1", List.of("FULLRESYNC <replid> <offset>"));
            script.poll(PROBE, Script.integer(0));
            hasReplica = true;
        }
    }

    private void disconnect() {
        if (hasReplica) {
            script.add("-- client 5 disconnects --");
            script.poll(PROBE, Script.error(REFUSAL));
            hasReplica = false;
        }
    }

    @Override
    public Optional<String> refusal(Request request) {
        return request.isWrite() && !hasReplica ? Optional.of(REFUSAL) : Optional.empty();
    }
}
