package readis.server.network;

import java.util.function.BooleanSupplier;
import readis.server.client.ClientEviction;
import readis.server.client.ClientLifecycle;
import readis.server.client.Clients;
import readis.server.config.ServerSettings;
import readis.server.execution.ClientRequests;
import readis.server.process.LoopClock;
import readis.server.statistics.Statistics;

/// The parts of the server that client connections use.
///
/// @param stopping whether the server is shutting down, in which case no further request runs
/// @param roundOutput the bytes that a round may buffer for all clients before messages count towards their sender's turn
public record ClientServices(Clients clients, ClientEviction eviction, ClientLifecycle lifecycle, ClientLimits limits,
        ClientRequests requests, BooleanSupplier stopping, ServerSettings settings, LoopClock clock, Statistics statistics,
        long roundOutput) {
}
