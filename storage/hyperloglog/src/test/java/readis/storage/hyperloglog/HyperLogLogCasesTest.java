package readis.storage.hyperloglog;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the HyperLogLog commands with Redis in every case of `src/test/resources/cases.txt`.
class HyperLogLogCasesTest extends CaseTableTests {

    HyperLogLogCasesTest() {
        super(KeyspaceEvent.Kind.STRING);
    }
}
