package readis.storage.hashes;

import readis.storage.ScanAndSampleLaws;

/// HSCAN and HRANDFIELD in a listpack and in a table.
class HashScanAndSampleProperties extends ScanAndSampleLaws {

    HashScanAndSampleProperties() {
        super(new Commands("HSET a %s v", "HDEL a %s", "HSCAN a %s", "HRANDFIELD a", "hash-max-listpack-entries"));
    }
}
