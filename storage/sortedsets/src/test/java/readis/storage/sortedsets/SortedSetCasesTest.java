package readis.storage.sortedsets;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the sorted set commands with Redis in every case of `src/test/resources/cases.txt`.
class SortedSetCasesTest extends CaseTableTests {

    SortedSetCasesTest() {
        super(KeyspaceEvent.Kind.SORTED_SET);
    }
}
