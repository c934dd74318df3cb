package readis.persistence.aof;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.kit.Task;
import readis.storage.Step;

/// Law PER-22 on your loading code, for any commands and both base file formats. Each try builds new servers, so grading
/// uses only 20.
@Task(value = 4, only = "readingTheLogGivesTheKeyspace")
class RecoveredKeyspaceProperties extends RecoveryProperties {

    @Override
    @Property(tries = 20)
    void readingTheLogGivesTheKeyspace(@ForAll("withRewrites") List<Step> steps, @ForAll boolean compact) {
        super.readingTheLogGivesTheKeyspace(steps, compact);
    }
}
