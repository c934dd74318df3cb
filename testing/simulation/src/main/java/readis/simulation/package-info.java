/// Deterministic simulation of complete servers. Start with [readis.simulation.Simulation].
package readis.simulation;
