package readis.cluster;

import readis.kit.Task;

/// Law CLU-16 on your class: every combination of slot state, request, ASKING and READONLY.
@Task(value = 2, only = "everyRequestGoesWhereTheTableSays")
class EveryRouteProperties extends RoutingProperties {
}
