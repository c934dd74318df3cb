package readis.server.config;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Bugs in the real source, each caught by the property of its law.
@Tag("ci")
class RewritePlantedBugsTest {

    @Test
    @Rejects("SRV-13")
    void yamlValuesAreNotQuoted() {
        PlantedBug.in(YamlRewriting.class).replace("value.matches(PLAIN)", "true")
                .assertCaughtBy(RewriteProperties.class, "whatIsWrittenIsReadBack");
    }

    @Test
    @Rejects("SRV-13")
    void commentsAreDropped() {
        PlantedBug.in(ConfigurationFile.class)
                .replace("return joined(lines);", "return joined(lines).replaceAll(\"(?m)^#.*\", \"\");")
                .assertCaughtBy(RewriteProperties.class, "whatIsWrittenIsReadBack");
    }

    @Test
    @Rejects("SRV-13")
    void aSettingThatIsDefaultAgainKeepsItsOldLine() {
        PlantedBug.in(ConfigurationFile.class)
                .replace("if (!places.isEmpty()) {", "if (!line.needed()) { places.poll(); } else if (!places.isEmpty()) {")
                .assertCaughtBy(RewriteProperties.class, "whatIsWrittenIsReadBack");
    }
}
