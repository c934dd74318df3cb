package readis.persistence.aof;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.kit.Task;
import readis.storage.Step;

/// Law PER-24 on your recovery code: corruption is reported with its offset, and the file is not modified. Each try builds
/// new servers, so grading uses only 20.
@Task(value = 6, only = "nonsenseIsRefusedWhereItStands")
class NonsenseProperties extends RecoveryProperties {

    @Override
    @Property(tries = 20)
    void nonsenseIsRefusedWhereItStands(@ForAll("conversations") List<Step> steps, @ForAll("shares") double share) {
        super.nonsenseIsRefusedWhereItStands(steps, share);
    }
}
