/// What the server measures of itself, and INFO, which shows it together with what every subsystem reports.
package readis.server.statistics;
