/**
 * Moves replicas and leaders, for the command line and the dashboard. A {@link
 * io.gofka.tools.balance.Survey} reads the cluster; a {@link io.gofka.tools.balance.Goal} makes a
 * {@link io.gofka.tools.balance.Proposal} of it, which users see; {@link
 * io.gofka.tools.balance.BalanceRun} carries out exactly its moves. Self-balancing uses the {@link
 * io.gofka.tools.balance.StepPlanner}. The planners are pure.
 */
package io.gofka.tools.balance;
