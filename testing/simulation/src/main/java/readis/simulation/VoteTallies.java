package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Counts the votes of each epoch in a finished run, and says who won or why no candidate did.
///
///     epoch 8: d 1, g 1, needs 2. The vote is split, so no one is elected.
final class VoteTallies {

    private static final Pattern CANDIDACY = Pattern.compile("Starting a failover election for epoch (\\d+)\\.");
    /// A node's name, and then its `cluster-announce-human-nodename`, if it has one.
    private static final String NODE = "(\\S+)(?: \\(\\S+\\))?";
    private static final Pattern GRANT = Pattern.compile("Failover auth granted to " + NODE + " for epoch (\\d+)");
    private static final Pattern DENIAL = Pattern.compile("Failover auth denied to " + NODE + ": (.*)");
    private static final Pattern ATTEMPT = Pattern.compile("\\+try-failover master (\\S+) .*");
    private static final Pattern SENTINEL_VOTE = Pattern.compile("\\+vote-for-leader (\\S+) (\\d+)");
    private static final Pattern NEW_EPOCH = Pattern.compile("\\+new-epoch (\\d+)");
    private static final Pattern QUORUM = Pattern.compile("\\+odown master (\\S+) .*#quorum \\d+/(\\d+)");

    /// One epoch. Sentinels have one election per epoch and master; a cluster has one per epoch.
    private static final class Election {
        private final Map<String, Set<String>> votersByCandidate = new TreeMap<>();
        private final Map<String, String> denials = new TreeMap<>();
        private final List<String> winners = new ArrayList<>();
        private int needed;
        private int lastEvent;
    }

    /// @param master empty in a cluster
    private record Key(long epoch, String master) {
    }

    private final List<String> sentinels;
    private final Map<Key, Election> elections = new LinkedHashMap<>();
    private final Map<String, List<Key>> candidacies = new HashMap<>();
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<List<String>, Integer> quorums = new HashMap<>();
    private final boolean hasSeveralMasters;
    private final int majority;

    private VoteTallies(Script script) {
        sentinels = script.scenario() == Scenario.SENTINEL ? script.second() : List.of();
        hasSeveralMasters = script.groups().size() > 1;
        majority = (sentinels.isEmpty() ? script.first() : sentinels).size() / 2 + 1;
    }

    /// One sentence per election, by the index of its last event.
    ///
    /// @param events with node names in place of IDs and addresses
    static Map<Integer, String> sentences(Script script, List<Run.Event> events) {
        VoteTallies tallies = new VoteTallies(script);
        for (int i = 0; i < events.size(); i++) {
            int index = i;
            Run.Event event = events.get(i);
            if (event.kind() == Run.Kind.LOG || event.kind() == Run.Kind.FAILOVER) {
                tallies.count(event.node(), event.text()).ifPresent(election -> election.lastEvent = index);
            }
        }
        Map<Integer, String> sentences = new HashMap<>();
        tallies.elections.forEach((key, election) -> sentences.put(election.lastEvent, tallies.sentence(key, election)));
        return sentences;
    }

    /// Returns the undecided election that this log line is about.
    private Optional<Election> count(String node, String line) {
        match(NEW_EPOCH, line).ifPresent(found -> epochs.put(node, Long.valueOf(found.group(1))));
        match(QUORUM, line).ifPresent(found -> quorums.put(List.of(node, found.group(1)), Integer.valueOf(found.group(2))));
        if (line.startsWith("Failover election won") || line.startsWith("+elected-leader ")) {
            Optional<Election> won = latest(node, line.startsWith("+") ? line.split(" ", -1)[2] : "");
            won.ifPresent(election -> election.winners.add(node));
            return won;
        }
        return match(CANDIDACY, line).map(found -> stand(node, new Key(Long.parseLong(found.group(1)), "")))
                .or(() -> match(ATTEMPT, line)
                        .map(found -> stand(node, new Key(epochs.getOrDefault(node, 0L), found.group(1)))))
                .or(() -> match(GRANT, line).or(() -> match(SENTINEL_VOTE, line)).flatMap(found -> vote(node, found)))
                .or(() -> match(DENIAL, line).flatMap(found -> deny(node, found.group(1), found.group(2))))
                .filter(election -> election.winners.isEmpty());
    }

    private Election stand(String candidate, Key key) {
        candidacies.computeIfAbsent(candidate, _ -> new ArrayList<>()).add(key);
        Election election = elections.computeIfAbsent(key, _ -> new Election());
        election.votersByCandidate.putIfAbsent(candidate, new TreeSet<>());
        election.needed = Math.max(majority, quorums.getOrDefault(List.of(candidate, key.master()), 0));
        return election;
    }

    /// A vote does not name the master, but a candidate stands only once per epoch.
    private Optional<Election> vote(String voter, Matcher vote) {
        Optional<Election> election = candidacies.getOrDefault(vote.group(1), List.of()).stream()
                .filter(key -> key.epoch() == Long.parseLong(vote.group(2))).findFirst().map(elections::get);
        election.ifPresent(found -> found.votersByCandidate.get(vote.group(1)).add(voter));
        return election;
    }

    private Optional<Election> deny(String voter, String candidate, String reason) {
        Optional<Election> election = latest(candidate, "");
        election.ifPresent(found -> found.denials.putIfAbsent(voter, reason));
        return election;
    }

    private Optional<Election> latest(String candidate, String master) {
        return candidacies.getOrDefault(candidate, List.of()).reversed().stream().filter(key -> key.master().equals(master))
                .findFirst().map(elections::get);
    }

    private String sentence(Key key, Election election) {
        String counts = election.votersByCandidate.entrySet().stream()
                .map(candidate -> candidate.getKey() + " " + candidate.getValue().size()).collect(Collectors.joining(", "));
        return "epoch %s%s: %s, needs %s. %s".formatted(key.epoch(), hasSeveralMasters ? " for " + key.master() : "", counts,
                election.needed, election.winners.isEmpty() ? failure(election) : success(election));
    }

    private String success(Election election) {
        return election.winners.stream().map(winner -> {
            Set<String> voters = election.votersByCandidate.get(winner);
            String role = sentinels.isEmpty() ? " becomes master" : " leads the failover";
            return winner + role + (voters.size() < election.needed ? " without a majority."
                    : ", with the votes of " + String.join(", ", voters) + ".");
        }).collect(Collectors.joining(" "));
    }

    private String failure(Election election) {
        Map<String, Set<String>> votes = election.votersByCandidate;
        Optional<String> ahead =
                votes.keySet().stream().filter(name -> votes.get(name).size() >= election.needed).findFirst();
        if (ahead.isPresent()) {
            return "No one is elected, because " + ahead.get() + " did not receive its votes in time.";
        }
        List<String> voters = votes.values().stream().flatMap(Set::stream).toList();
        List<String> causes = new ArrayList<>();
        election.denials.forEach((voter, reason) -> {
            if (!voters.contains(voter)) {
                causes.add(voter + " refused (" + reason + ")");
            }
        });
        sentinels.stream().filter(name -> !voters.contains(name)).forEach(name -> causes.add(name + " did not vote"));
        boolean isSplit = votes.values().stream().filter(some -> !some.isEmpty()).count() > 1;
        return (isSplit ? "The vote is split, so no one is elected" : "Too few votes, so no one is elected")
                + (causes.isEmpty() ? "." : ": " + String.join(", ", causes) + ".");
    }

    private static Optional<Matcher> match(Pattern pattern, String line) {
        return Optional.of(pattern.matcher(line)).filter(Matcher::matches);
    }
}
