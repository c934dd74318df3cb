package readis.server.check.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A replica of the checker. While its link is cut, it serves the keys that it has, and the master's writes wait.
final class ReplicaRole implements Role {

    private static final String SENDS = "-- the master sends ";
    /// `{offset}` is where the last GETACK began. The replica has also applied its 37 bytes, and asks for the next.
    private static final String PSYNC = "-- the master receives PSYNC {replid} {offset+38} --";

    private final Script script;
    private final Keys keys;
    private final List<String> backlog = new ArrayList<>();
    private boolean isCut;

    ReplicaRole(Script script, Keys keys) {
        this.script = script;
        this.keys = keys;
    }

    @Override
    public boolean perform(String step) {
        if (step.startsWith(SENDS)) {
            backlog.add(step.substring(SENDS.length(), step.length() - " --".length()));
            if (!isCut) {
                send(applyBacklog());
            }
        } else if (step.equals("-- the master cuts the link --")) {
            script.add(step);
            isCut = true;
        } else if (step.matches("-- a (partial|full) resync follows --")) {
            if (isCut) {
                resync(step.contains("full"));
            }
        } else if (step.endsWith("RANDOMKEY") && keys.names().isEmpty() && !keys.expired().isEmpty()) {
            // The reply should be nil, but Redis gives up and returns an expired key. It only has to come.
            script.add("-- unless RANDOMKEY is an error --");
        } else {
            return false;
        }
        return true;
    }

    private void resync(boolean isFull) {
        List<String> missed = applyBacklog();
        script.add("-- the master answers PING and REPLCONF --");
        script.add(PSYNC, List.of(isFull ? "FULLRESYNC {replid} {offset+1000}" : "CONTINUE"));
        if (isFull) {
            script.add("-- the master sends a snapshot --", keys.snapshot());
            keys.expired().clear();
        }
        send(isFull ? List.of() : missed);
        isCut = false;
    }

    /// Returns the commands that succeeded, because a master propagates no others.
    private List<String> applyBacklog() {
        List<String> commands = new ArrayList<>();
        for (String command : backlog) {
            if (!Script.isError(keys.run(Request.parse(command)))) {
                commands.add(command);
            }
        }
        backlog.clear();
        return commands;
    }

    /// Waits until the replica has applied the commands.
    private void send(List<String> commands) {
        List<String> stream = new ArrayList<>(commands.isEmpty() ? List.of("PING") : commands);
        stream.add("REPLCONF GETACK *");
        script.add("-- the master sends --", stream);
        script.add("-- the master receives REPLCONF ACK {offset} --");
    }

    @Override
    public Optional<String> refusal(Request request) {
        return request.isWrite() ? Optional.of("READONLY...") : Optional.empty();
    }
}
