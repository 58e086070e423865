/**
 * Compares a cluster file with the state of a cluster, without I/O. {@link Planner} makes a {@link
 * ChangePlan}; {@link Export} makes the file that a state has no drift from.
 */
package io.gofka.tools.clusterfile.plan;
