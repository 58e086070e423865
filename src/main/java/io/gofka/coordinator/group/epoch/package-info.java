/**
 * What consumer groups, share groups and streams groups have in common (KIP-848): the coordinator
 * computes the assignment, and members learn of it through their heartbeats.
 *
 * <p>The <i>group epoch</i> rises when members, subscriptions or topics change. The <i>target
 * assignment</i> is then computed for that epoch. Each member moves towards its target on its own,
 * and has reached it when its <i>member epoch</i> is that of the target: see {@code
 * Reconciliation}. What is assigned is called a <i>unit</i> here: a partition, or a task.
 *
 * <p>Read {@link io.gofka.coordinator.group.epoch.EpochGroup} first. A kind of group extends it,
 * and has an {@link io.gofka.coordinator.group.epoch.EpochGroups} that finds and creates its
 * groups, and an {@link io.gofka.coordinator.group.epoch.EpochRecordFormat}.
 *
 * <p>Members learn of a change only through their heartbeats. So during a rebalance, the broker
 * shortens the interval to 100 ms, or to 2 ms per member in groups of more than 50. A member of a
 * quiet group still needs up to one usual interval to notice the first change. {@code
 * gofka.group.rebalance.heartbeat.interval.ms=0} keeps the usual interval, as Kafka does.
 */
package io.gofka.coordinator.group.epoch;
