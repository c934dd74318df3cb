package readis.namespaces;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real code that the properties must catch.
@Tag("ci")
class NamespaceMutantsTest {

    @Test
    @Rejects("NSP-2")
    void anOverfullNamespaceRefusesEverything() {
        PlantedBug.in("namespaces.Quotas")
                .replace("Math.max(0, limits.keys() - database.size())", "limits.keys() - database.size()")
                .assertCaughtBy(NamespaceModelProperties.class, "maxkeysRefusesOnlyGrowth");
    }

    @Test
    @Rejects("NSP-3")
    void persistFindsNoTtlInATransaction() {
        PlantedBug.in("NamespaceObserver")
                .replace("\"persist\",", "")
                .assertCaughtBy(NamespaceModelProperties.class, "aTransactionLeavesTheTtlsThatItsCommandsWouldAlone");
    }

    @Test
    @Rejects("NSP-6")
    void onlyTheNameIsSaved() {
        PlantedBug.in("HomeRule")
                .replace("Namespace::definition", "Namespace::name")
                .assertCaughtBy(NamespaceModelProperties.class, "savedUsersBringTheirNamespacesBack");
    }
}
