/// Counters and latency histograms of commands and of the event loop. [readis.server.statistics.Statistics] holds them all.
package readis.server.statistics;
