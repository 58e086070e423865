/**
 * Moves replicas and leaders, for the command line and the dashboard. A {@link
 * io.gofka.tools.balance.Survey} reads the cluster; a {@link io.gofka.tools.balance.Goal} makes a
 * {@link io.gofka.tools.balance.Proposal} of it, which users see; {@link
 * io.gofka.tools.balance.BalanceRun} carries out exactly its moves. Self-balancing uses the {@link
 * io.gofka.tools.balance.StepPlanner}. The planners are pure.
 *
 * <p>Every plan stays within the {@link io.gofka.tools.balance.Destinations}. It fills no disk
 * beyond {@code gofka.balance.disk.percent}, unless it takes at most a tenth of the free space. The
 * space of replicas that leave doesn't count as free. It moves no topic to a broker whose defaults
 * delete more of the topic than the defaults of a broker that has a replica.
 *
 * <p>A run checks these limits again before each batch. It skips a partition that has changed since
 * the plan was made, and stops when another tool cancels its moves.
 *
 * <p>For a higher replication factor, new replicas go to running brokers: first in racks that the
 * partition lacks, then to brokers with the fewest replicas of the topic. A lower factor first
 * removes replicas that are out of sync, and then keeps the preferred leader and as many racks as
 * it can.
 */
package io.gofka.tools.balance;
