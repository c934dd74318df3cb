package readis.server.check.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A master that accepts writes only while enough replicas are connected. Their lag never reaches the maximum.
///
/// A server may notice a change late. So a replica leaves only when there are just enough, and none joins then: the
/// checker can then wait until writes are refused or accepted again.
final class MasterRole implements Role {

    private static final String REFUSAL = "NOREPLICAS...";
    /// A write that changes nothing.
    private static final String PROBE = "DEL missing";

    private final Script script;
    private final int wanted;
    private final Set<String> replicas = new HashSet<>();

    /// @param start the step that starts the server
    MasterRole(Script script, String start) {
        this.script = script;
        wanted = Integer.parseInt(start.replaceFirst(".* --min-replicas-to-write (\\d+) .*", "$1"));
    }

    @Override
    public boolean perform(String step) {
        if (step.matches("-- replica \\d connects --")) {
            connect(step.replaceAll("\\D", ""));
        } else if (step.matches("-- replica \\d disconnects --")) {
            disconnect(step.replaceAll("\\D", ""));
        } else if (step.matches("\\d> REPLCONF ACK \\d+")) {
            // It has no reply, and does not make an ordinary client a replica.
            script.add(step);
        } else {
            return false;
        }
        return true;
    }

    private void connect(String replica) {
        if (replicas.size() < wanted && replicas.add(replica)) {
            script.add("-- replica " + replica + " sends PING and REPLCONF --");
            script.add(replica + "> PSYNC ? -1", List.of("FULLRESYNC <replid> <offset>"));
            if (replicas.size() == wanted) {
                script.poll(PROBE, Script.integer(0));
            }
        }
    }

    private void disconnect(String replica) {
        if (replicas.size() == wanted && replicas.remove(replica)) {
            script.add("-- client " + replica + " disconnects --");
            script.poll(PROBE, Script.error(REFUSAL));
        }
    }

    /// A master may refuse a write when it is queued, or when EXEC would run it.
    @Override
    public boolean isSpecifiedInTransaction(Request request) {
        return refusal(request).isEmpty();
    }

    @Override
    public Optional<String> refusal(Request request) {
        return request.isWrite() && replicas.size() < wanted ? Optional.of(REFUSAL) : Optional.empty();
    }
}
