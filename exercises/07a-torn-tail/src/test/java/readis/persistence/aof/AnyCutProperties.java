package readis.persistence.aof;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.kit.Task;
import readis.storage.Step;

/// Law PER-23 on your recovery code, for any commands and any truncation offset. Each try builds new servers, so grading
/// uses only 40.
@Task(value = 5, only = "aLogThatIsCutGivesWhatWasThereBefore")
class AnyCutProperties extends RecoveryProperties {

    @Override
    @Property(tries = 40)
    void aLogThatIsCutGivesWhatWasThereBefore(@ForAll("conversations") List<Step> steps, @ForAll("shares") double share) {
        super.aLogThatIsCutGivesWhatWasThereBefore(steps, share);
    }
}
