package readis.server.check.model;

import java.util.List;
import java.util.Optional;

/// A server with an append-only file. Neither a rewrite nor a crash changes its keys.
///
/// @param start the step that starts the server
/// @param dropClients forgets the state of all connections
record LogRole(Script script, String start, Runnable dropClients) implements Role {

    private static final String FILLER = "{x*256}";

    @Override
    public boolean perform(String step) {
        if (step.equals("-- kill -9, and start again --")) {
            script.kill();
            script.add(start);
            dropClients.run();
        } else if (step.equals("BGREWRITEAOF")) {
            // Redis refuses it while an earlier rewrite runs.
            script.poll(step, List.of("Background append only file rewriting started"));
        } else if (step.equals("SAVE")) {
            script.add("> SAVE", Script.OK);
        } else if (step.matches("-- \\d+ writes fill the log --")) {
            fill(step.replaceAll("\\D", ""));
        } else if (step.startsWith("-- the files in ")) {
            script.add(step);
        } else {
            return false;
        }
        return true;
    }

    private void fill(String writes) {
        script.add("-- client 2 pipelines " + writes + " times SET filler " + FILLER + " --");
        script.add("-- client 2 receives " + writes + " times --", Script.OK);
        script.add("2> DEL filler", Script.integer(1));
    }

    @Override
    public Optional<String> refusal(Request request) {
        return Optional.empty();
    }
}
