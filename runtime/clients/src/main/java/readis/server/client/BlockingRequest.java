package readis.server.client;

import readis.protocol.Request;

/// A request that has blocked its client.
///
/// @param nanos how long it ran before blocking
public record BlockingRequest(Request request, long nanos) {
}
