package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.build.Processes;
import readis.simulation.MutationSites.Site;

/// Measures how many unknown bugs random runs find. It draws a seeded sample of mechanical mutants from the safety code, and
/// lets [MutantHunt] run up to 100 seeds on each. The report is `target/mutants/report.txt`.
///
/// `-Dmutants.sample=N` draws another sample. `-Dmutants.seconds=N` stops early; the next call continues from there.
@Tag("long")
class MutantSampleTest {

    /// @param scenarios those whose runs try its mutants
    /// @param classes in the module and in its adapter under `runtime`
    private record Area(String scenarios, List<String> folders, String classes) {
    }

    private static final int PER_AREA = 15;
    private static final Path FOLDER = Path.of("target/mutants");
    private static final List<Area> AREAS = List.of(
            new Area("standalone+replication", List.of("persistence/aof", "runtime/persistence"),
                    "AppendOnlyLog LogWriter LogFiles Rewrite FileLoading LogLoading GroupEncoder AofReplay WriteErrorGate"),
            new Area("replication", List.of("replication", "runtime/replication"),
                    "AcknowledgedWrites Failover MasterRole MasterStream PendingAcks ReplicaRole ReplicationBacklog "
                    + "ReplicationHistory ReplicationNode SnapshotSharing SyncRequests MasterClient ServerReplication"),
            new Area("sentinel", List.of("sentinel", "runtime/sentinel"),
                    "DownDetector DurableState HelloExchange InfoReader LeaderElection ReplicaSelection RoleChanges "
                    + "SentinelFailover ServerSentinel"),
            new Area("cluster", List.of("cluster", "runtime/cluster"),
                    "ClusterHealth ClusterRoles Epochs FailureDetector KeyTransfer ManualFailover MigrateCommand "
                    + "ReplicaElection SlotClaims SlotRouter VoteGranting BusSockets MigrationConnection"));

    @Test
    void randomRunsFindMutants() throws IOException, InterruptedException {
        List<Site> sample = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Area area : AREAS) {
            for (Site site : draw(area)) {
                sample.add(site);
                names.add(area.scenarios() + " " + site.name());
            }
        }
        Path classes = compile(sample);
        Files.write(FOLDER.resolve("sample.txt"), names);
        long seconds = Long.getLong("mutants.seconds", 7200);
        ProcessBuilder java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-Xmn200m", "--enable-native-access=ALL-UNNAMED", "-cp",
                classes + File.pathSeparator + System.getProperty("java.class.path"), MutantHunt.class.getName(),
                FOLDER.toString(), String.valueOf(seconds)).redirectErrorStream(true);
        Process hunt = Processes.start(Duration.ofSeconds(seconds).plusDays(1), java);
        try {
            hunt.inputReader().lines().forEach(System.out::println);
            assertThat(hunt.waitFor()).as("exit status of the hunt").isZero();
        } finally {
            hunt.destroyForcibly();
        }
    }

    /// Orders the sites by a hash of their names, so that an edit elsewhere leaves the sample alone.
    private static List<Site> draw(Area area) throws IOException {
        List<Site> sites = new ArrayList<>();
        for (String name : area.classes().split(" ", -1)) {
            sites.addAll(MutationSites.of(find(area, name)));
        }
        System.out.println(area.scenarios() + ": " + PER_AREA + " of " + sites.size() + " mutants");
        long seed = Long.getLong("mutants.sample", 1) << Integer.SIZE;
        return sites.stream()
                .sorted(Comparator.comparingLong(site -> new SplittableRandom(seed + site.name().hashCode()).nextLong()))
                .limit(PER_AREA).toList();
    }

    private static Path find(Area area, String name) throws IOException {
        for (String folder : area.folders()) {
            try (Stream<Path> files = Files.walk(Path.of("../..", folder, "src/main/java"))) {
                List<Path> found = files.filter(file -> file.endsWith(name + ".java")).toList();
                if (!found.isEmpty()) {
                    return found.getFirst();
                }
            }
        }
        throw new AssertionError("no class " + name + " in " + area.folders());
    }

    /// Returns the folder of the mutated classes.
    private static Path compile(List<Site> sample) throws IOException {
        Path classes = Files.createTempDirectory(Files.createDirectories(FOLDER), "classes");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "-d", classes.toString()));
        for (Path file : sample.stream().map(Site::file).distinct().toList()) {
            arguments.add(Files.writeString(classes.resolve(file.getFileName()), mutate(file, sample)).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))).isZero();
        return classes;
    }

    /// Sites can nest, so the longer ones are wrapped first and end up outside.
    private static String mutate(Path file, List<Site> sample) throws IOException {
        Map<Integer, String> insertions = new TreeMap<>(Comparator.reverseOrder());
        sample.stream().filter(site -> site.file().equals(file))
                .sorted(Comparator.comparingInt(site -> site.start() - site.end())).forEach(site -> {
                    insertions.merge(site.start(), site.prefix().formatted(sample.indexOf(site)), String::concat);
                    insertions.merge(site.end(), site.suffix(), (outer, inner) -> inner + outer);
                });
        StringBuilder source = new StringBuilder(Files.readString(file));
        insertions.forEach(source::insert);
        return source.toString();
    }
}
