/// How fast is it? `./readis bench` lets Readis and a real redis-server take turns under the same load and shows the ratio
/// of their medians.
///
/// [readis.server.bench.BenchCommand] runs the rounds, a [readis.server.nodes.LocalServer] is a server under measurement,
/// a [readis.server.bench.Workload] one kind of load: [readis.server.bench.RedisBenchmark], [readis.server.bench.FanOut]
/// or [readis.server.bench.BusyServer]. A [readis.server.bench.Comparison] is what the rounds gave,
/// a [readis.server.bench.Turn] what one server did in one of them. A [readis.server.bench.Filling] is data that both
/// servers hold, put there by a [readis.server.nodes.BlockingClient]; a [readis.server.bench.Footprint] is what it costs
/// them, a [readis.server.bench.DiskTrial] how long they save and load it.
///
/// The load comes from Redis's own `redis-benchmark` wherever it has a test, so neither side is measured with a home-made
/// yardstick.
package readis.server.bench;
