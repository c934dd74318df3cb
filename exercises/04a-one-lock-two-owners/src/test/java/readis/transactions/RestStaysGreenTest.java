package readis.transactions;

import readis.kit.Task;

/// Law TRX-7 on your class: a finished transaction leaves no state behind, including watches.
@Task(value = 3, only = "nothingIsLeft")
class RestStaysGreenTest extends TraceProperties {
}
