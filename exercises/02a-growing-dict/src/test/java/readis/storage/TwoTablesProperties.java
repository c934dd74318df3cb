package readis.storage;

import readis.kit.Task;

/// Law STO-1 on your dict: it returns the same results as a `HashMap` for the same operations.
@Task(value = 4, only = "answersAsAMapDoes")
class TwoTablesProperties extends DictMachineProperties {
}
