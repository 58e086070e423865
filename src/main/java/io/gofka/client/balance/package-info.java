/**
 * Moves replicas and leaders, for the command line and the dashboard. A {@link
 * io.gofka.client.balance.Survey} reads the cluster; a {@link io.gofka.client.balance.Goal} makes a
 * {@link io.gofka.client.balance.Proposal} of it, which users see; {@link
 * io.gofka.client.balance.BalanceRun} carries out exactly its moves. The planners are pure.
 */
package io.gofka.client.balance;
