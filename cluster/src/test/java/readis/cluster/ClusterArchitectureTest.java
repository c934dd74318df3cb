package readis.cluster;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Keeps the module's parts apart and its files free of dependency cycles.
class ClusterArchitectureTest {

    private static final List<String> STATE = List.of("HashSlot", "Ports", "NodeFlag", "ClusterNode", "Epochs", "ClusterMap",
            "NodesFile", "NodesReader", "ClusterSettings", "ClusterHealth", "SlotIndex", "MigrationPool", "ClusterHost",
            "ClusterContext");
    private static final List<String> ROUTING = List.of("RoutingError", "RequestedSlot", "ClusterClient", "SlotRouter",
            "SingleDatabase", "SlotGates");
    private static final List<String> BUS = List.of("MessageType", "ClusterMessage", "MessageFormat", "MessageEncoder",
            "MessageDecoder", "ClusterNetwork", "ClusterLink", "ClusterLinks", "ForgottenNodes", "Membership",
            "GossipSelection", "MessageSender");
    private static final List<String> FAILURE_DETECTION = List.of("FailureDetector", "GossipHandler", "ClusterCron");
    private static final List<String> ELECTIONS = List.of("ManualFailover", "ClusterRoles", "ElectionState", "ElectionLog",
            "ReplicaElection", "VoteGranting", "SlotClaims", "ReplicaMigration");
    private static final List<String> DISPATCH = List.of("FailoverParts", "HeartbeatHandler", "MessageReceiver",
            "ClusterBus", "SlotChanges", "NodeChanges", "NodeReports", "ClusterHelp", "ClusterCommands",
            "MigrateOptions", "KeyTransfer", "MigrateCommand", "Cluster", "package-info");
    private static final Map<List<String>, List<List<String>>> MAY_USE = Map.of(STATE, List.of(), ROUTING, List.of(STATE),
            BUS, List.of(STATE), FAILURE_DETECTION, List.of(STATE, BUS), ELECTIONS, List.of(STATE, BUS),
            DISPATCH, List.of(STATE, ROUTING, BUS, FAILURE_DETECTION, ELECTIONS));
    /// The rules concern only this package, so the classes that it uses are not imported.
    private static final JavaClasses CLASSES = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("readis.cluster");
    });

    private static String file(JavaClass type) {
        return type.getBaseComponentType().getName().replaceAll(".*\\.|\\$.*", "");
    }

    @Test
    void aFileUsesOnlyLowerPartsAndEarlierFilesOfItsOwnPart() {
        assertThat(CLASSES).isNotEmpty().allSatisfy(type -> {
            List<String> part = MAY_USE.keySet().stream().filter(files -> files.contains(file(type))).findFirst()
                    .orElseThrow(() -> new AssertionError("add " + file(type) + " to one of the parts"));
            List<String> allowed = new ArrayList<>(part.subList(0, part.indexOf(file(type)) + 1));
            MAY_USE.get(part).forEach(allowed::addAll);
            assertThat(type.getDirectDependenciesFromSelf().stream().map(dependency -> dependency.getTargetClass())
                    .filter(used -> used.getPackageName().equals("readis.cluster")).map(used -> file(used)).distinct())
                    .isSubsetOf(allowed);
        });
    }

    @Test
    void onlyTheMapCreatesDurableState() {
        noClasses().that().doNotBelongToAnyOf(ClusterMap.class)
                .should().callConstructor(ClusterNode.class, String.class, String.class, Runnable.class)
                .orShould().callConstructor(Epochs.class, Runnable.class)
                .orShould().callMethod(ClusterNode.class, "toggleSlot", int.class)
                .orShould().callMethod(ClusterNode.class, "setId", String.class).check(CLASSES);
    }
}
