/**
 * A node's disks during and after a recovery of the metadata, whose rules are in {@link
 * io.gofka.metadata.recovery}. {@link io.gofka.node.recovery.FileNodeRecovery} inspects a stopped
 * node and carries out a plan. {@link io.gofka.node.recovery.FileRecoveryMarks} keeps a node from
 * starting in the wrong quorum.
 *
 * <p>{@link RecoverySearch} reads the bucket for a plan, and chooses the cluster's history. {@code
 * RecoveredHistory} compares a history with the logs, {@code FolderOwners} finds each topic's
 * folder, and {@code PartitionProof} says which uploads stay in doubt.
 *
 * <h2>Unproven uploads</h2>
 *
 * <p>If a copy has replaced this cluster's marks, only logs that differ or this cluster's remaining
 * uploads reveal the copy. Unless the bucket shows a copy, the plan takes these uploads without
 * asking, and names them:
 *
 * <ul>
 *   <li>an upload from just before a restart, which no log confirms;
 *   <li>the uploads of a topic that has no logs;
 *   <li>a folder that fits only by its name and offsets, if the metadata is from before the first
 *       tiered topic.
 * </ul>
 *
 * <p>If logs are lost or may have diverged, nothing is ever deleted in a folder with uploads that
 * the plan leaves out. If the bucket is down and the metadata has no tiered topic, the plan goes on
 * without the bucket.
 *
 * <p>A restart that the metadata doesn't know looks like a copy's start. So the plan asks, also
 * without a copy, if logs are lost, or if records in the bucket were deleted or have expired since
 * that restart.
 */
package io.gofka.node.recovery;
