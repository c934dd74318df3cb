package readis.protocol;

import readis.kit.Task;

/// Law PRO-3 on your decoder: incomplete input yields neither a request nor an error.
@Task(value = 2, only = "aBegunRequestIsIncomplete")
class HalfRequestProperties extends PrefixProperties {
}
