/**
 * A node's disks during and after a recovery of the metadata, whose rules are in {@link
 * io.gofka.metadata.recovery}. {@link io.gofka.node.recovery.FileNodeRecovery} inspects a stopped
 * node and carries out a plan. {@link io.gofka.node.recovery.FileRecoveryMarks} keeps a node from
 * starting in the wrong quorum.
 */
package io.gofka.node.recovery;
