package readis.storage.lists;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the list commands with Redis in every case of `src/test/resources/cases.txt`.
class ListCasesTest extends CaseTableTests {

    ListCasesTest() {
        super(KeyspaceEvent.Kind.LIST);
    }
}
