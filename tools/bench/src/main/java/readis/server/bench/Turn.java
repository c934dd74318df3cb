package readis.server.bench;

/// What one server did with a load, in its turn.
///
/// @param rate requests answered, or messages delivered, a second
/// @param p99 the 99th percentile of the latencies: one request of a hundred took longer, in ms
/// @param longestWait how long the client waited that waited longest, in ms
record Turn(double rate, double p99, double longestWait) {

    /// A turn of which only the rate was measured: the waits are no numbers.
    Turn(double rate) {
        this(rate, Double.NaN, Double.NaN);
    }
}
