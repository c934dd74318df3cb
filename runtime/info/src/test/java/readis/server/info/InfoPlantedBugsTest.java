package readis.server.info;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;

/// Bugs in the real source, each caught by a property.
@Tag("ci")
class InfoPlantedBugsTest {

    @Test
    void everythingIncludesTheDebugSection() {
        PlantedBug.in(InfoCommand.class).replace("!section.equals(HIDDEN) &&", "")
                .assertCaughtBy(InfoSectionProperties.class, "infoShowsTheUnionOfWhatItsWordsSelect");
    }

    @Test
    void allAsksTheModules() {
        PlantedBug.in(InfoCommand.class).replace("case \"all\", ", "case ")
                .assertCaughtBy(InfoSectionProperties.class, "modulesAreAskedOnlyForAWordThatMaySelectOne");
    }

    @Test
    void aPrefixOfAModulesNameSelectsItsSection() {
        PlantedBug.in(InfoCommand.class).replace("startsWith(word + \"_\")", "startsWith(word)")
                .assertCaughtBy(InfoSectionProperties.class, "infoShowsTheUnionOfWhatItsWordsSelect");
    }
}
