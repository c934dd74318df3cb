package readis.storage.geo;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the geospatial commands with Redis in every case of `src/test/resources/cases.txt`.
class GeoCasesTest extends CaseTableTests {

    GeoCasesTest() {
        super(KeyspaceEvent.Kind.SORTED_SET);
    }
}
