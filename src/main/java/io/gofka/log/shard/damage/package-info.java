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
 *       segment.
 *   <li>A repair that finds no copy that fits is tried again for as long as the damage exists. If
 *       another in-sync replica has no damage, the replica is set aside after a while, and copied
 *       again. A leader that the ISR needs only hands over.
 *   <li>If no source has a copy that fits, an operator can give the offsets up: see {@link
 *       ShardLosses}.
 * </ol>
 *
 * <h2>Words</h2>
 *
 * <ul>
 *   <li>A batch is <em>intact</em> if it matches its CRC, and its header matches the segment's
 *       index.
 *   <li>A <em>copy</em> is what a source has at the damaged offsets. It is <em>identical</em> if it
 *       has the very batches that were damaged.
 *   <li>A copy <em>fits</em> if taking it changes no key's value and no transaction's outcome. An
 *       identical copy always fits. Replicas compact on their own, so a copy may differ; then it
 *       must pass the {@link io.gofka.log.partition.CopyRules}.
 *   <li>A <em>guide</em> is a replica that has compacted further than the damaged log, in one state
 *       of its compaction. The log <em>follows</em> the guide by removing each record before the
 *       damage that the guide has removed. Afterwards the guide's copy can fit.
 * </ul>
 *
 * <h2>What a repair does with a copy</h2>
 *
 * <p>{@link RepairDecisions} chooses a {@link RepairStep}, and {@link CopySearch} carries it out.
 * An identical copy is taken in every case but the first. For other copies, the first row that
 * applies counts. Each row has a test with its number in {@code RepairDecisionsTest}.
 *
 * <table>
 *   <caption>Cases of a copy</caption>
 *   <tr><th>Row</th><th>Case</th><th>Step</th></tr>
 *   <tr><td>1</td><td>The answer lacks the first damaged offset that isn't deleted.</td>
 *       <td>Ask the next source.</td></tr>
 *   <tr><td>2</td><td>The leader epochs don't prove that both logs have the same history.</td>
 *       <td>Refuse.</td></tr>
 *   <tr><td>3</td><td>The copy is from the bucket, and the segment may have gaps.</td>
 *       <td>Refuse.</td></tr>
 *   <tr><td>4</td><td>The copy may lack tombstones, and an earlier segment is damaged.</td>
 *       <td>Refuse.</td></tr>
 *   <tr><td>5</td><td>The copy may have values whose tombstones have expired in this log.</td>
 *       <td>Compact the copy, and decide again. Refuse if the topic's settings forbid that.</td></tr>
 *   <tr><td>6</td><td>The copy may lack tombstones whose values this log still has.</td>
 *       <td>Follow the source as a guide. Then check the markers, and take its copy.</td></tr>
 *   <tr><td>7</td><td>Markers may have expired in one log, and the other log may still have
 *           records of their transactions.</td>
 *       <td>Check the markers, and take the copy. If that fails, go on as in row 5 or 6.</td></tr>
 *   <tr><td>8</td><td>No give-up is running. One of the logs may have given records up earlier, or
 *           the copy may lack markers.</td>
 *       <td>Check the commit markers, and take the copy. If that fails, go on as in row 6, or
 *           refuse.</td></tr>
 *   <tr><td>9</td><td>Any other copy, as between logs that were never compacted.</td>
 *       <td>Take it.</td></tr>
 * </table>
 *
 * <p>The bucket and set-aside logs can't guide, and their copies aren't compacted: in rows 5 and 6
 * they are refused. Offsets that an operator has given up become a gap only if no copy of a replica
 * or of the bucket was refused, and no earlier segment is damaged.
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
