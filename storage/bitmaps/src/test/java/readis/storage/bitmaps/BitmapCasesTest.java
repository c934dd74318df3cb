package readis.storage.bitmaps;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the bitmap commands with Redis in every case of `src/test/resources/cases.txt`.
class BitmapCasesTest extends CaseTableTests {

    BitmapCasesTest() {
        super(KeyspaceEvent.Kind.STRING);
    }
}
