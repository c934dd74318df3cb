package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import readis.client.ReplUser;
import readis.docs.Transcript.Step;
import readis.server.TestServer;

/// Types a [Transcript] as a reader does, into one REPL per client, and compares what the screens show.
final class ReplTranscriptRunner {

    private final TestServer server;
    private final Map<Integer, ReplUser> users = new HashMap<>();
    private final Set<Integer> waiting = new HashSet<>();

    private ReplTranscriptRunner(TestServer server) {
        this.server = server;
    }

    static void run(Transcript transcript) {
        TranscriptRunner.withReadis(transcript, server -> {
            ReplTranscriptRunner runner = new ReplTranscriptRunner(server);
            try {
                transcript.steps().forEach(runner::take);
            } finally {
                runner.users.values().forEach(ReplUser::close);
            }
        });
    }

    private void take(Step step) {
        switch (step) {
            case Step.Wait(Duration time) -> server.clock().advance(time);
            case Step.Call(String place, int client, String command, String reply) ->
                    assertThat(user(client).call(command)).as("%s: the REPL after%n> %s", place, command).isEqualTo(reply);
            case Step.Ask(String _, int client, String command) -> {
                user(client).enter(command);
                waiting.add(client);
                TranscriptRunner.awaitBlocked(waiting.size(), server::connect);
            }
            case Step.Hear(String place, int client, String message) -> {
                assertThat(user(client).read(message.lines().count())).as("%s: the REPL of client %s", place, client)
                        .isEqualTo(message);
                waiting.remove(client);
            }
        }
    }

    private ReplUser user(int client) {
        return users.computeIfAbsent(client, _ -> ReplUser.at(server.port()));
    }
}
