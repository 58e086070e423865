/**
 * Records that have rotted on the disk: how they are found and repaired. {@link ShardDamage}
 * connects the parts.
 *
 * <ol>
 *   <li>A read or one of the {@link ShardScrubs} finds damage. Work that only fails, such as
 *       compaction, starts a scrub of its log. The log stores the damaged offsets. That scrub also
 *       finds damage in deleted records, which the repair leaves out.
 *   <li>The replica keeps its role and its place in the ISR. Reads of the damaged offsets fail, and
 *       compaction pauses.
 *   <li>{@link ShardRepairs} starts a {@link SegmentRepair}, which writes the segment anew. It gets
 *       the damaged batches from the {@link CopySources}: the {@link ShardCopies} of other
 *       replicas, the bucket, or logs that are set aside. A damaged replica gives its intact
 *       batches too. If a range has no copy, {@link Patching} repairs the other ranges in the old
 *       segment. If the replicas have compacted differently, a {@link CopyCompaction} or a {@link
 *       GuidedRepair} first removes the records that only one of them still has.
 *   <li>A repair that finds no usable copy is tried again for as long as the damage exists. If
 *       another in-sync replica has no damage, the replica is set aside after a while, and copied
 *       again. A leader that the ISR needs only hands over.
 *   <li>If no source has a good copy that fits, an operator can give the offsets up: see {@link
 *       ShardLosses}.
 * </ol>
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A flipped bit costs one batch. A damaged batch header or an unreadable sector costs about 4
 *       KiB of batches.
 *   <li>A set-aside log is a source only if it is whole, and its broker runs.
 *   <li>Without an intact copy, the broker asks again every 30 seconds. Other damage is repaired
 *       meanwhile, unless it adjoins these batches, or lies in their segment and its copies are
 *       compacted differently.
 *   <li>A log for which no copy fits is set aside only if {@code min.insync.replicas} other
 *       replicas are in sync, one of them undamaged. Until then, a damaged leader hands over to an
 *       undamaged replica.
 *   <li>If a segment's index is damaged too, the repair finds the aborted transactions in the
 *       batches, after all earlier damage is repaired. No copy fits if the log's first records are
 *       only in the bucket. Offsets that may have the marker of such a transaction aren't given up.
 *   <li>When offsets are given up, lost transaction markers are written anew, perhaps at other
 *       offsets. A later repair refuses a copy that would leave committed records without a marker.
 *       That check reads the log up to the damage.
 *   <li>Nothing tells which lost offset had which commit marker. So a follower that is out of sync,
 *       and ends before offsets that were given up, copies the whole log again. A recovery from a
 *       producer snapshot before these offsets also reads the records of its open transactions.
 *   <li>If all replicas of a compacted partition are damaged, a tombstone may be damaged on one
 *       replica and expired on the others. {@code gofka scrub --give-up} then offers to take a copy
 *       that doesn't fit, for one segment in each run. No key loses its value, but a deleted key
 *       may come back, on some replicas or all.
 * </ul>
 */
package io.gofka.log.shard.damage;
