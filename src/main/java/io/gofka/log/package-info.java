/**
 * Partition logs: their files on disk, and appending to and reading from them.
 *
 * <p>{@link io.gofka.log.shard.LogShardVerticle} runs one {@code LogShard} on a data loop. The
 * shard owns some of the partitions; {@code ShardAppends}, {@code ShardReads} and {@code
 * ShardQueries} serve its requests, and {@code ShardWork} runs blocking work on worker threads. A
 * {@code PartitionLog} is the log of one partition: it assigns offsets, rolls segments and applies
 * retention, and hands out everything that has to wait for the disk as a {@code DiskTask}. {@code
 * LogRecovery} opens a log. {@link io.gofka.log.shard.cleaning.LogCleanerVerticle} starts
 * compaction, {@code ShardCleaning} controls its steps, {@code LogCleaning} does the work, and
 * {@code io.gofka.log.compact} has its rules.
 *
 * <p>{@code ShardReplication} takes from the image which partitions this broker leads and which it
 * follows. The rules of replication are in {@code io.gofka.log.replica}; {@code ShardLeading} and
 * {@code ShardFollowing} carry them out, {@code ShardPush} sends the leader's records to the
 * followers, {@code FollowerAppends} appends them to a follower's log, and {@code LogTruncations}
 * sets aside and removes records that the leader doesn't have. Records of a partition with a single
 * replica are committed when they are written, without any of this.
 *
 * <ul>
 *   <li>{@code message}: the requests to shards.
 *   <li>{@code shard}: owns a share of the partitions on one event loop, and replicates them.
 *   <li>{@code partition}: one partition's log, which consists of {@code segment}, {@code producer}
 *       and {@code disk}.
 *   <li>{@code journal}: the sync that the logs of a directory share.
 *   <li>{@code compact}: compaction.
 *   <li>{@code replica}: leading and following one partition: what is committed, who is in sync,
 *       where a log is truncated.
 *   <li>{@code report}: how a starting broker finds out what its replicas have lost.
 *   <li>{@code aside}: records that a replica has given up, and that may be the last copy.
 *   <li>{@code tier}: tiered storage, the part of a log that is in a bucket.
 * </ul>
 *
 * <h2>On disk</h2>
 *
 * <p>A partition is a folder {@code topic-N} in a log directory, created with its first record, or
 * earlier if it is among many new partitions. Where the file system ignores case, it may be in a
 * subfolder: see {@code CaseSensitiveDisk}. "With a stamp" means that {@code Stamp} protects the
 * file against damage and confusion.
 *
 * <table>
 *   <caption>Files of a partition</caption>
 *   <tr><td>{@code <base offset, 20 digits>.log}</td>
 *       <td>a segment: record batches (magic 2) exactly as Kafka writes them, see {@link
 *           io.gofka.protocol.record.RecordBatch}</td></tr>
 *   <tr><td>{@code <base offset>.gidx}</td>
 *       <td>its index and its aborted transactions, see {@code IndexFile}; written when the segment is complete, at a clean stop,
 *           and when the recovery point advances within the active segment</td></tr>
 *   <tr><td>{@code <offset>.producers}</td>
 *       <td>state of producers and open transactions before that offset, see {@code
 *           ProducerSnapshot}; the newest two are kept, and in a tiered log those where a segment begins</td></tr>
 *   <tr><td>{@code leader-epoch-checkpoint}</td><td>as in Kafka, with a stamp: see {@code LeaderEpochs}</td></tr>
 *   <tr><td>{@code recent-epochs.tmp}</td>
 *       <td>the same, while an epoch begins behind the recovery point: see {@code RecentEpochs}</td></tr>
 *   <tr><td>{@code log-start-offset}</td>
 *       <td>decimal, with a stamp; exists once records were deleted, and is written before their
 *           files are removed</td></tr>
 *   <tr><td>{@code synced-offset}</td>
 *       <td>decimal, with a stamp: the end of the durable part of the log after its last sync, see
 *           {@code SyncedOffsetFile}</td></tr>
 *   <tr><td>{@code branch}</td>
 *       <td>decimal, with a stamp; raised by each truncation, see {@code BranchFile}</td></tr>
 *   <tr><td>{@code scrub-state}</td>
 *       <td>the damaged ranges, and how far the scrub is, see {@code LogDamage}</td></tr>
 *   <tr><td>{@code partition.metadata}</td><td>the topic's id as in Kafka, with a stamp</td></tr>
 *   <tr><td>{@code <topic id>.<partition>.owner}</td>
 *       <td>empty; names the topic if a power failure has taken the content of {@code partition.metadata}</td></tr>
 *   <tr><td>{@code *.deleted}</td>
 *       <td>deleted segments; removed after {@code file.delete.delay.ms}, or at the next start</td></tr>
 *   <tr><td>{@code cleaner-offset}</td>
 *       <td>two decimals, with a stamp: below the first, each key occurs at most once; segments that
 *           begin below the second may have gaps, see {@code CleanerCheckpoint}</td></tr>
 *   <tr><td>{@code cleaner-removals}</td>
 *       <td>below which offsets tombstones may have expired, and records may have replaced others,
 *           see {@code Removals}</td></tr>
 *   <tr><td>{@code given-up-offset}</td>
 *       <td>below which offset an operator has given records up, see {@code Removals}</td></tr>
 *   <tr><td>{@code *.cleaned}, {@code <base offset>.swap}</td>
 *       <td>a segment with its index that compaction or a repair has written, and the list of segments that it
 *           replaces: see below</td></tr>
 *   <tr><td>{@code <offset>.missing}</td>
 *       <td>empty; the log has gone on without the segments before that offset</td></tr>
 *   <tr><td>{@code <offset>.fence}</td>
 *       <td>empty; offsets were given up from there on, so earlier transactions may lack their markers</td></tr>
 *   <tr><td>{@code unreported-cut}</td>
 *       <td>empty; recovery has cut off damage, and the start has not reported the loss yet</td></tr>
 *   <tr><td>{@code *.damaged}</td>
 *       <td>segments, tails and batches of the journal that recovery could not use, and the bytes of records that were given up, kept for a manual inspection</td></tr>
 * </table>
 *
 * <p>Next to the folders, {@code replication-offset-checkpoint} has the high watermarks of a few
 * seconds ago, as in Kafka; each shard but the first has a file of its own, with its number at the
 * end. {@code journal.0} and {@code journal.1} are described in {@code journal}.
 *
 * <p>Aborted transactions are stored in the index file of the segment that has their marker. So
 * they are deleted with the segment, damage is detected, and logs without any need no file. They
 * are read separately, for read_committed reads only; {@code AbortedRebuild} can rebuild them.
 *
 * <p>A folder {@code *.<id>-delete} belongs to a deleted partition and is removed at the start. A
 * folder {@code *.<id>-stray} or {@code *.<id>-aside} has records that are set aside, and their
 * note {@code set-aside}: see {@link io.gofka.log.aside.SetAsideFolder}. A folder {@code
 * *.<id>-future} is the unfinished copy of a partition that was moving to this log directory: the
 * next start begins the move again. {@code directory-moves} in a partition's folder counts its
 * completed moves: a decimal with a stamp.
 *
 * <h2>Recovery after a crash</h2>
 *
 * <p>An index is written only after its segment was synced, and states how much of the segment it
 * covers. So the indexes are the recovery points: at the start, the covered part of a segment is
 * trusted, the rest is read and its CRCs checked, and an incomplete batch at the end is truncated.
 * For the active segment, {@link io.gofka.log.partition.RecoveryPoint} says when its index is
 * written. After a clean stop the indexes cover everything, and nothing has to be read. Only a stop
 * with many logs leaves short tails without an index, see {@link
 * io.gofka.log.partition.LogClosing}. {@link io.gofka.log.partition.JournalReplay} then appends the
 * records that only the journal has.
 *
 * <p>Data that was durable according to the indexes, producer snapshots, leader epochs or the
 * synced offset is never truncated. See {@code shard.opening} for damage that a {@link
 * io.gofka.log.segment.TailScan} can't pass. When such data is missing, the partition goes offline
 * with a {@link io.gofka.log.disk.LogCorruptException}, and its files stay unchanged; {@code
 * ShardSetAside} renames their folder once another replica leads. A partition's only replica may go
 * on without its oldest segments ({@link io.gofka.log.partition.MissingStart}), and waits for an
 * operator at other missing offsets. The stamp reveals when a small file belongs to another
 * partition or segment. Indexes, snapshots and epochs can be rebuilt from the segments.
 *
 * <h2>How compaction and repairs replace segments</h2>
 *
 * <ol>
 *   <li>The new segment and its index are written and synced as {@code *.log.cleaned} and {@code
 *       *.gidx.cleaned}. After a crash, the next start removes them.
 *   <li>{@code <base offset>.swap} with the base offsets of the old segments is written atomically
 *       and synced. From now on, a start after a crash completes the remaining steps.
 *   <li>The old indexes are removed and the old segments renamed to {@code *.log.replaced.deleted};
 *       the new index gets its final name; the folder is synced; the new segment gets its final
 *       name. A start that finds no {@code *.log.cleaned} has nothing left to do.
 *   <li>The folder is synced, and the {@code .swap} file removed.
 * </ol>
 *
 * <p>The new index has its final name before the segment does, so that recovery doesn't treat the
 * gaps left by compaction as a loss. Readers keep the old segments open until the owner of the log
 * uses the new one. See {@code SegmentSwap}.
 *
 * <p>Where {@code cleaner-offset} allows gaps, the file of a segment is created only after
 * everything before it is durable: otherwise records lost in a power failure would seem to have
 * been compacted.
 *
 * <p>Every truncation of a log removes the affected index first, durably.
 */
package io.gofka.log;
