package readis.protocol;

import readis.kit.Task;

/// The fix must keep the limits on the requests of unauthenticated clients.
@Task(2)
class StillLimitedProperties extends StrangerProperties {
}
