/**
 * The simulation of self-balancing. The balancer, the planner and the controller's decisions are
 * the real code; replication and disks are a model. Begin with {@link
 * io.gofka.simulation.balancing.BalancingSimulation}.
 */
package io.gofka.simulation.balancing;
