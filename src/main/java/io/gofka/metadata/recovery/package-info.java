/**
 * A new quorum for a cluster that has lost the majority of its controllers for good; see {@code
 * docs/disaster-recovery.md}.
 *
 * <p>An {@link io.gofka.metadata.recovery.Inspection} describes the disks of one stopped node. A
 * {@link io.gofka.metadata.recovery.MetadataExport} is an image in a file. {@link
 * io.gofka.metadata.recovery.RecoveryPlanner} takes the newest image, corrects it by the brokers'
 * logs, and returns a {@link io.gofka.metadata.recovery.RecoveryPlan} with a snapshot for the new
 * quorum. {@code TopicRecovery} decides about topics and replicas, {@code LogChoice} which replicas
 * may lead, {@code Branches} which logs a rollback has parted, and {@code TierRecovery} about the
 * bucket. All of them are pure; {@code io.gofka.node.recovery} reads and changes the disks.
 *
 * <p>{@link io.gofka.metadata.recovery.RecoveryFiles} has the formats of the three files.
 *
 * <h2>Logs that have diverged</h2>
 *
 * <p>Where a partition's logs have different records at the same offsets, each version is a branch.
 * The plan prefers a branch with records from after an earlier recovery, and then a branch that a
 * stored high watermark proves committed. Otherwise the number of replicas and the leader epochs
 * decide. Unless a high watermark decides, the other branch is set aside with its whole log. That
 * branch can have acknowledged records if a broker is lost too, or if the partition has at least
 * twice {@code min.insync.replicas} replicas.
 *
 * <p>After a restore of only some nodes, two branches can have the same leader epoch. The plan
 * tells them apart by that epoch's first batch, and prefers the longer log. Retention and
 * compaction can remove that batch, so once anything shows such a restore, each log without that
 * proof is set aside.
 *
 * <p>A log that is too damaged to open, or that has no topic id, is set aside too, unless it is the
 * partition's only replica.
 *
 * <p>A broker that loses a log directory between its inspection and its start isn't elected during
 * the hold, for a partition with several replicas.
 *
 * <h2>The new quorum</h2>
 *
 * <p>The lost controllers may have given out numbers that no disk has. So the new quorum skips at
 * least a million leader epochs, partition epochs and Raft terms, 2³² metadata offsets, and 2³⁷
 * producer ids. A transaction that was being committed or aborted is completed.
 *
 * <p>Each recovery has an id, and nodes connect only if they have the same id. An old node finds
 * the recovered nodes by {@code server.cluster.peers} or by its metadata. The commands refuse a
 * node that still runs, a forgotten node, a damaged or foreign file, and a node that has changed
 * since its inspection.
 */
package io.gofka.metadata.recovery;
