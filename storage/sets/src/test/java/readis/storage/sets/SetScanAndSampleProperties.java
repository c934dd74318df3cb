package readis.storage.sets;

import readis.storage.ScanAndSampleLaws;

/// SSCAN and SRANDMEMBER in a listpack and in a table.
class SetScanAndSampleProperties extends ScanAndSampleLaws {

    SetScanAndSampleProperties() {
        super(new Commands("SADD a %s", "SREM a %s", "SSCAN a %s", "SRANDMEMBER a", "set-max-listpack-entries"));
    }
}
