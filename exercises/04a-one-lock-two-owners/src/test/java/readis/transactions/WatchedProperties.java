package readis.transactions;

import readis.kit.Task;

/// Law TRX-4 on your class: EXEC runs if and only if no watched key has changed.
@Task(value = 2, only = "execRunsIfAndOnlyIfNothingWatchedHasChanged")
class WatchedProperties extends TransactionMachineProperties {
}
