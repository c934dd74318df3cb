package readis.storage.sortedsets;

import readis.storage.ScanAndSampleLaws;

/// ZSCAN and ZRANDMEMBER in a listpack and in a table.
class SortedSetScanAndSampleProperties extends ScanAndSampleLaws {

    SortedSetScanAndSampleProperties() {
        super(new Commands("ZADD a 1 %s", "ZREM a %s", "ZSCAN a %s", "ZRANDMEMBER a", "zset-max-listpack-entries"));
    }
}
