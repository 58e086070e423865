/**
 * Records that a replica had to give up, and that may be the last copy. They stay in folders next
 * to the partitions' folders: see {@link io.gofka.log.aside.SetAsideFolder}.
 *
 * <p>{@link io.gofka.log.aside.SetAsideRules} decides what is set aside. In a shard, {@code
 * LogTruncations} and {@code ShardSetAside} create the folders, and {@code SetAsideExpiry} and
 * {@code KeptRetention} delete them. Repairs read them through {@link
 * io.gofka.log.aside.FolderCopy}.
 *
 * <h2>What is set aside</h2>
 *
 * <p>A replica removes records from its log only after they are durable in a set-aside folder. A
 * <em>kept</em> folder stays until an operator or the topic's time retention deletes it; the broker
 * soon deletes an <em>expiring</em> folder. Here, an election by the logs and a disaster recovery
 * also count as unclean elections.
 *
 * <p>Records that an unclean election may have lost are always kept. A whole log or an expiring
 * folder can't be lost if it ends at or below the election's {@linkplain
 * io.gofka.metadata.image.UncleanElection safe end offset}. Nor can an open log whose last record
 * the winner had. Otherwise, it depends on what the replica gives up:
 *
 * <ul>
 *   <li>The end of its log, above its high watermark: expiring, or deleted if the replica is in the
 *       ISR.
 *   <li>The end of its log, from below its high watermark: kept.
 *   <li>Its log, to copy it again or to continue the bucket: expiring.
 *   <li>A log that is too damaged to open: expiring.
 *   <li>A log whose repair has found no copy that fits: kept. The leader may have unnoticed damage
 *       elsewhere.
 *   <li>A log whose offsets the leader has deleted: deleted.
 *   <li>Its log, in a reassignment: deleted, or expiring if the replica was neither in sync nor
 *       copying, or if one replica remains that the reassignment hasn't copied. The log is also set
 *       aside unless an in-sync replica answers that it knows of no damage, and doesn't expire
 *       before such an answer. It is kept if all in-sync replicas are damaged.
 *   <li>A log with records whose objects the bucket has lost: kept.
 * </ul>
 *
 * <p>At its start, a broker deletes the logs of topics that were deleted in its absence. The
 * metadata remembers the last 1,000 deleted topics. The broker keeps these logs:
 *
 * <ul>
 *   <li>A log of any other unknown topic, or of a replica that was reassigned in the broker's
 *       absence. Metadata from an old backup would look the same.
 *   <li>A log that has lost its topic id in a power failure before its first sync.
 *   <li>The unfinished copy of a move between log directories, if the original is gone.
 * </ul>
 *
 * <p>A whole log is renamed, but the end of a log is copied. If the copy doesn't fit, the replica
 * waits out of sync, with a warning. It skips an expiring copy instead, if {@code
 * min.insync.replicas} replicas are in sync.
 *
 * <h2>Expiry</h2>
 *
 * <p>A kept folder is deleted once its {@linkplain io.gofka.log.aside.FolderAge newest record} is
 * past the {@code retention.ms} of a topic whose policy has {@code delete}. Only the topic with the
 * folder's topic id counts, so the folder of a deleted or unknown topic stays. A whole log that is
 * already past the retention isn't kept at all.
 *
 * <p>An expiring folder is deleted after a week, or with its topic. It expires earlier if its
 * partition has ten newer expiring folders, or the disk is short of room: at the latest when the
 * free space is less than the folder's size. A later unclean election turns it into a kept folder.
 * A log that was copied again, damaged or reassigned has further rules:
 *
 * <ul>
 *   <li>It expires only while {@code min.insync.replicas} replicas are in sync.
 *   <li>While its replica is out of sync, it is deleted only for lack of room.
 *   <li>An undamaged log is deleted as soon as its replica is in sync again.
 * </ul>
 */
package io.gofka.log.aside;
