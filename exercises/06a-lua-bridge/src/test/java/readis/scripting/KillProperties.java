package readis.scripting;

import readis.kit.Task;

@Task(value = 4, only = "whatHasNotWrittenCanBeEnded")
class KillProperties extends BusyProperties {
}
