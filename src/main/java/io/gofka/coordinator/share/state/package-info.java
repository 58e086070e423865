/**
 * The share coordinator (KIP-932): keeps the durable state of share partitions in {@code
 * __share_group_state}.
 *
 * <p>Callers send {@link io.gofka.coordinator.share.state.StateOperation}s to {@link
 * io.gofka.coordinator.share.state.ShareStateAddresses#SHARE_STATE}, whose javadoc has the rules
 * for errors and repetitions. {@link io.gofka.coordinator.share.state.ShareStateRouterVerticle}
 * takes each one to the broker that leads its partition of the topic. There {@code
 * ShareCoordinator} decides, {@code StateBatches} merges, and {@code StateTable} holds the result.
 *
 * <p>The log has a snapshot of each share partition, followed by updates. It is not compacted:
 * {@code LogPruning} rewrites old snapshots and deletes the records before the oldest one.
 */
package io.gofka.coordinator.share.state;
