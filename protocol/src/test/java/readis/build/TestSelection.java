package readis.build;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Divides the tests between CI's two passes: `mvn verify` without Redis, then `mvn verify -Pci` with it. The table is in
/// docs/CONTRIBUTING.md. JUnit finds this class as a service.
///
/// Without the oracle, an `XOracleTest` is left out as a whole, so none of its setup or teardown runs.
public final class TestSelection implements PostDiscoveryFilter, TestExecutionListener {

    private static final Pattern ORACLE_CLASS = Pattern.compile("Oracle(Test|Properties)\\b");
    private static final Set<String> TAGS_WITH_ORACLE = Set.of("oracle", "ci", "long");
    /// The current test and its containers.
    private static final Set<TestIdentifier> RUNNING = ConcurrentHashMap.newKeySet();
    /// At every discovery, jqwik would log that its database is off. This class is loaded before the first one. A logger
    /// keeps its level only while it is referenced.
    private static final Logger JQWIK_SETTINGS = Logger.getLogger("net.jqwik.engine.JqwikConfiguration");

    static {
        JQWIK_SETTINGS.setLevel(Level.WARNING);
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        String id = test.getUniqueId().toString();
        if (namesOracleClass(id) && RedisPrograms.areComparisonsSkipped()) {
            return FilterResult.excluded("it needs the oracle");
        }
        boolean isLaunchedByATest = !RUNNING.isEmpty();
        return FilterResult.includedIf(Profile.current() != Profile.CI || isLaunchedByATest
                || getsOracle(id, test.getTags()));
    }

    static boolean namesOracleClass(String text) {
        return ORACLE_CLASS.matcher(text).find();
    }

    private static boolean getsOracle(String id, Set<TestTag> tags) {
        return namesOracleClass(id) || tags.stream().map(TestTag::getName).anyMatch(TAGS_WITH_ORACLE::contains);
    }

    /// Fails a test that uses the oracle but is not selected for the second pass: CI would never make its comparison.
    static void checkThatCiRunsThisTest() {
        boolean isInTest = RUNNING.stream().anyMatch(test -> test.getSource().isPresent());
        if (isInTest && RUNNING.stream().noneMatch(test -> getsOracle(test.getUniqueId(), test.getTags()))) {
            throw new IllegalStateException("This test uses the oracle, but -Pci would not run it. Name its class "
                    + "XOracleTest or XOracleProperties, or add @Tag(\"oracle\").");
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        RUNNING.add(test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        RUNNING.remove(test);
    }
}
