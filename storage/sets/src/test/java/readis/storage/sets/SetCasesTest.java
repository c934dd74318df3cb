package readis.storage.sets;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the set commands with Redis in every case of `src/test/resources/cases.txt`.
class SetCasesTest extends CaseTableTests {

    SetCasesTest() {
        super(KeyspaceEvent.Kind.SET);
    }
}
