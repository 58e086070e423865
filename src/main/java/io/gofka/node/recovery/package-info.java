/**
 * A node's disks during and after a recovery of the metadata, whose rules are in {@link
 * io.gofka.metadata.recovery}. {@link io.gofka.node.recovery.FileNodeRecovery} inspects a stopped
 * node and carries out a plan. {@link io.gofka.node.recovery.FileRecoveryMarks} keeps a node from
 * starting in the wrong quorum.
 *
 * <p>{@link RecoverySearch} reads the bucket for a plan, and chooses the cluster's history. {@code
 * RecoveredHistory} compares a history with the logs, {@code FolderOwners} finds each topic's
 * folder, and {@code PartitionProof} says which uploads stay in doubt.
 */
package io.gofka.node.recovery;
