package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.docs.cycle.callee.Callee;
import readis.docs.cycle.caller.Caller;

/// The packages of `server` have no dependency cycles, so they can be read in order.
class ServerPackagesTest {

    /// The checkout itself may be in a folder called "test".
    private static final Pattern TEST_CLASSES = Pattern.compile(".*(/test(-classes)?/readis/|-tests\\.jar!).*");

    @Test
    void noPackageOfServerNeedsALaterOne() {
        JavaClasses classes = new ClassFileImporter().withImportOption(location -> !location.matches(TEST_CLASSES))
                .importPackages("readis.server");
        assertThat(classes).hasSizeGreaterThan(50);
        assertThat(cycles(classes)).isEmpty();
    }

    @Test
    void aCycleIsSeen() {
        assertThat(cycles(new ClassFileImporter().importClasses(Caller.class))).isEmpty();
        assertThat(cycles(new ClassFileImporter().importClasses(Caller.class, Callee.class))).hasSize(1);
    }

    private static List<String> cycles(JavaClasses classes) {
        return SlicesRuleDefinition.slices().matching("(**)").should().beFreeOfCycles()
                .evaluate(classes).getFailureReport().getDetails();
    }
}
