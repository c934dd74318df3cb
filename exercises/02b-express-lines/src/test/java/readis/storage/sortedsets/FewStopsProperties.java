package readis.storage.sortedsets;

import readis.kit.Task;

/// Law STO-41 on your list: counts the search steps with up to 20,000 members.
@Task(value = 6, only = {"ranksAreFoundInLogarithmicTime", "rangesAreFoundInLogarithmicTime",
        "membersComeAndGoInLogarithmicTime"})
class FewStopsProperties extends LogarithmProperties {
}
