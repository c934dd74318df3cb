package readis.storage.sortedsets;

import readis.kit.Task;

/// Law STO-40 on your list: it matches a sorted list after every insertion, removal and move.
@Task(value = 5, only = "isASortedList")
class WhateverComesProperties extends SkipListProperties {
}
