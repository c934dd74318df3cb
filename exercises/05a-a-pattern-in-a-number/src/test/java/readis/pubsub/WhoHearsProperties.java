package readis.pubsub;

import readis.kit.Task;

/// Laws PUB-1, PUB-2 and PUB-4 on your classes: each client receives the messages that a model predicts.
@Task(4)
class WhoHearsProperties extends PubSubMachineProperties {
}
