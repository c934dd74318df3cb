package readis.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The judge must suit no protocol better than another, so it is tried on a Multi-Paxos as well as on the Raft of the
/// exercise's gates.
class SolutionsTest {

    private static final int QUICK_RUNS = 30;
    private static final int FRESH_RUNS = 120;
    private static final List<String> STALE_REPLY = List.of(
            "message.term() < ballot.term()", "message.term() < ballot.term() && !(message instanceof Message.Appended)",
            "Math.max(follower.matchIndex, reply.index())",
            "Math.max(follower.matchIndex, Math.min(reply.index(), log.lastIndex()))");
    /// Correct changes: a node that has a leader ignores candidates, and acknowledgements are sent from a timer.
    private static final List<String> RUNNING_CLOCKS = List.of(
            "Message message = (Message) received;", """
            Message message = (Message) received;
            if (message instanceof Message.VoteRequest && role instanceof Role.Follower(OptionalInt id) && id.isPresent()) {
                return;
            }""",
            "host.send(leader, new Message.Appended(ballot.term(), true, matchIndex, append.round()));",
            "host.after(2, () -> host.send(leader,"
                    + " new Message.Appended(append.term(), true, matchIndex, append.round())));");
    /// The leader answers only the commands of its own ballot, so no reply shows that it has applied an inherited value.
    private static final Mutant SILENT_STALE_ACKNOWLEDGEMENT = new Mutant(
            "counts an acknowledgement from an older ballot, and answers no client of that ballot", 2, "paxos",
            "reply.ballot() == ballot", "true",
            "private long applied;", "private long applied; final java.util.Set<Long> own = new java.util.HashSet<>();",
            "List<Vote> votes = List.of(", "learner.own.add(command.id()); List<Vote> votes = List.of(",
            "void resign() {", "void resign() { learner.own.clear();",
            "host.reply(command, host.apply(command)));", """
            {
                readis.protocol.Reply reply = host.apply(command);
                if (own.remove(command.id())) {
                    host.reply(command, reply);
                }
            });""");

    /// @param task the first task that it must lose
    /// @param edits pairs of a text and its replacement
    record Mutant(String mistake, int task, String solution, List<String> edits) {

        Mutant(String mistake, int task, String solution, String... edits) {
            this(mistake, task, solution, List.of(edits));
        }

        Function<Host, Protocol> compile() {
            Solution changed = Solution.named(solution);
            for (int i = 0; i < edits.size(); i += 2) {
                changed = changed.replace(edits.get(i), edits.get(i + 1));
            }
            return changed.compile().orElseThrow();
        }

        @Override
        public String toString() {
            return solution + " " + mistake;
        }
    }

    static List<Mutant> mutants() {
        return List.of(
                new Mutant("counts a duplicated acknowledgement twice", 2, "paxos",
                        "new HashSet<>(Set.of(host.id()))", "new java.util.ArrayList<>(Set.of(host.id()))"),
                new Mutant("counts a duplicated promise twice", 2, "paxos",
                        "promisers = new HashSet<>()", "promisers = new java.util.ArrayList<>()"),
                new Mutant("counts a promise for an older ballot", 2, "paxos", "promise.ballot() == ballot && ", ""),
                new Mutant("counts an acknowledgement from an older ballot", 2, "paxos", "reply.ballot() == ballot", "true"),
                new Mutant("proposes the first reported value", 2, "paxos", "one.ballot() > other.ballot()", "true"),
                new Mutant("does not sync a promise", 3, "paxos", "acceptor.sync(); // before the promise is sent", ""),
                new Mutant("does not sync its own vote", 3, "paxos", "acceptor.sync(); // before the own vote counts", ""),
                new Mutant("syncs its own vote from a timer, but counts it at once", 3, "paxos",
                        "acceptor.sync(); // before the own vote counts", "host.after(1, acceptor::sync);"),
                new Mutant("reads before it has recovered", 4, "paxos", "learner.applied() >= inherited", "true"),
                new Mutant("drops its promise when it compacts", 5, "paxos", "records.add(new Promised(promised));", ""),
                new Mutant("appends to a half-written draft", 5, "paxos", "folder.delete(DRAFT);", ""),
                new Mutant("installs an older snapshot", 5, "paxos", "snapshot.slot() > applied", "true"),
                new Mutant("never fills a gap in its log", 5, "paxos", "learner.applied() < accept.chosen()", "false"),
                new Mutant("accepts an append reply from an older term", 2, "raft", STALE_REPLY),
                new Mutant("does so too, and needs running clocks", 2, "raft",
                        Stream.concat(STALE_REPLY.stream(), RUNNING_CLOCKS.stream()).toList()),
                new Mutant("saves a term only with a vote", 3, "raft",
                        "save(new State(term, NO_VOTE));", "state = new State(term, NO_VOTE);"),
                new Mutant("rewrites its log in place when it recovers", 3, "raft", "folder.truncate(name, end);",
                        "folder.truncate(name, 0); folder.sync(name); folder.append(name, file.slice(0, end));"),
                new Mutant("forgets the size of its log when it restarts", 5, "raft",
                        "appendedBytes += Records.encode(entry).length();", ""),
                new Mutant("forgets its vote when it stores the leader's snapshot", 5, "raft",
                        "machine.install(install.snapshot());",
                        "machine.install(install.snapshot()); ballot.enter(ballot.term());"),
                new Mutant("drops the entries after the leader's snapshot", 5, "raft",
                        "log.compact(snapshot);", "log.entries.clear(); log.compact(snapshot);",
                        "private final List<Entry> entries", "final List<Entry> entries"));
    }

    @Tag("ci")
    @Test
    void paxosPassesTheFirstGradedRuns() {
        assertThat(firstFailure(Lab.CONSENSUS.scenarios().stream().flatMap(scenario -> scenario.graded(1).limit(QUICK_RUNS)),
                Solution.named("paxos").compile().orElseThrow())).isEmpty();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aCorrectSolutionPassesEveryGradedRun(String name) {
        assertThat(firstFailure(Lab.CONSENSUS.scenarios().stream().flatMap(scenario -> scenario.graded(1)),
                Solution.named(name).compile().orElseThrow())).isEmpty();
    }

    @Tag("ci")
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("mutants")
    void aMutantLosesTheTaskThatStatesItsGuarantee(Mutant mutant) {
        assertThat(firstFailure(Lab.CONSENSUS.scenarios().stream().filter(scenario -> scenario.task == mutant.task())
                .flatMap(scenario -> scenario.graded(1)), mutant.compile())).isPresent();
    }

    @Tag("ci")
    @Test
    void mostReelectionsExposeAStaleAcknowledgement() {
        Function<Host, Protocol> protocol = SILENT_STALE_ACKNOWLEDGEMENT.compile();
        assertThat(Scenario.REELECTIONS.task).isEqualTo(SILENT_STALE_ACKNOWLEDGEMENT.task());
        assertThat(Scenario.REELECTIONS.graded(1).flatMap(plan -> Verdict.of(plan, protocol, false).check().stream()))
                .containsOnly("linearizability").hasSizeGreaterThan(Scenario.REELECTIONS.runs / 2);
    }

    @Tag("ci")
    @Test
    void aNodeMayCampaignAsSoonAsItStarts() {
        Solution eager = Solution.named("raft").replace("postponeElection();\n        tick();", "tick();");
        assertThat(firstFailure(Scenario.POWER.graded(1).limit(6), eager.compile().orElseThrow())).isEmpty();
    }

    @Tag("long")
    @Test
    void correctSolutionsPassFreshRuns() {
        long first = 1_000_000 + Math.floorMod(Long.getLong("readis.seed", 1), 1_000_000_000L) * FRESH_RUNS;
        for (String name : List.of("raft", "paxos")) {
            assertThat(firstFailure(Lab.CONSENSUS.scenarios().stream()
                    .flatMap(scenario -> LongStream.range(first, first + FRESH_RUNS).mapToObj(scenario::plan)),
                    Solution.named(name).compile().orElseThrow())).as(name).isEmpty();
        }
    }

    private static Optional<String> firstFailure(Stream<Plan> plans, Function<Host, Protocol> protocol) {
        return plans.map(plan -> Verdict.of(plan, protocol, false))
                .flatMap(verdict -> verdict.violation().map(text -> text + "\n" + verdict.script().text()).stream())
                .findFirst();
    }
}
