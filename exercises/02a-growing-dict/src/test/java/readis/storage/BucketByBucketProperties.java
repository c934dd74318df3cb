package readis.storage;

import readis.kit.Task;

/// Law STO-2 on your dict: an operation moves at most one bucket and skips at most ten empty ones.
@Task(value = 3, only = {"aDictGrowsBucketByBucket", "aDictShrinksBucketByBucket"})
class BucketByBucketProperties extends DictRehashProperties {
}
