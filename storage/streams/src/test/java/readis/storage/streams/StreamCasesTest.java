package readis.storage.streams;

import readis.storage.KeyspaceEvent;
import readis.storage.cases.CaseTableTests;

/// Compares the stream commands with Redis in every case of `src/test/resources/cases.txt`.
class StreamCasesTest extends CaseTableTests {

    StreamCasesTest() {
        super(KeyspaceEvent.Kind.STREAM);
    }
}
