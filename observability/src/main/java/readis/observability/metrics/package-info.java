/// Prometheus metrics.
///
/// The figures are those of INFO, where each subsystem reports its own; [readis.observability.metrics.Metrics] gives them
/// the names and labels that redis_exporter uses, so that dashboards and alerts made for Redis work unchanged.
/// [readis.observability.metrics.Series] has a row for each series.
package readis.observability.metrics;
