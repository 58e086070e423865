/**
 * The journal of a log directory, with which many partitions share one sync.
 *
 * <p>A log writes its segments without a sync. The journal has a second copy of the small appends
 * that no segment has synced yet, and gives them back after a power failure. Large appends sync
 * their own segment, so that they are written only once.
 *
 * <p>{@link JournalRules} decides where blocks go, and when a file is free again. {@link Journal}
 * writes the blocks for all shards. At a start, {@link JournalScan} finds each partition's {@link
 * JournalChain}, which {@code JournalReplay} appends to the recovered log.
 *
 * <h2>On disk</h2>
 *
 * <p>{@code journal.0} and {@code journal.1} lie beside the partitions' folders, and are
 * overwritten in turn, which needs no commit of the file system. A clean stop deletes them. {@link
 * JournalFormat} has their bytes. The empty file {@code run.journal} is created after them and
 * deleted before them, so a start can tell their loss from a clean stop.
 *
 * <p>When a file is full or half an hour old, the other file takes over, and a <em>checkpoint</em>
 * begins: every log with entries syncs its segments. A start and a failure of the journal are
 * followed by a checkpoint too, after which both files are created anew. Until then, and while both
 * files are in use, each append syncs its segment.
 *
 * <p>A checkpoint copies the entries of logs that can't be opened or synced to {@code
 * journal.saved}, which has the same format, and which is replaced atomically. For a log in that
 * file, a start ignores the other two files. {@code run.journal.saved} says that the file must
 * exist.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>Nothing is acknowledged or readable beyond a log's durable offset.
 *   <li>Each record below that offset is synced in a segment, or lies in an unbroken chain of
 *       entries from such a record.
 *   <li>Indexes, snapshots, {@code synced-offset} and compaction rely only on synced segments.
 *   <li>Replay only appends, and only where the log's last batch fits. So it can only produce a log
 *       that this replica once had.
 *   <li>A file is reused only when each of its logs is synced, deleted, set aside or saved.
 *   <li>A log's start never passes its synced records. Otherwise it could lie inside a lost batch.
 * </ol>
 *
 * <p>So compaction, retention, repairs, uploads and moves needn't know the journal.
 *
 * <h2>Crashes and faults</h2>
 *
 * <table>
 *   <caption>What a start or a running node does</caption>
 *   <tr><td>A kill</td><td>The page cache has everything, so replay appends nothing.</td></tr>
 *   <tr><td>A segment is short, has a hole, or lacks its folder</td>
 *       <td>Recovery ends the log there, and keeps no copy of the rest. Replay restores it.</td></tr>
 *   <tr><td>The last block is torn</td>
 *       <td>It wasn't acknowledged. Damage to the last block looks the same.</td></tr>
 *   <tr><td>A follower has synced what the leader loses</td>
 *       <td>It wasn't acknowledged. The next leader epoch settles it.</td></tr>
 *   <tr><td>A crash during a replay or a checkpoint</td>
 *       <td>The entries are still needed, so the replay is repeated.</td></tr>
 *   <tr><td>A truncation</td>
 *       <td>The log gets a new branch, which voids its entries. If a crash comes first, the old end may return, and the
 *           follower compares its log again.</td></tr>
 *   <tr><td>A topic is created again, or a log has moved</td>
 *       <td>Entries count only for their topic id and their directory.</td></tr>
 *   <tr><td>A needed block is damaged, or a file is missing</td>
 *       <td>Replay takes what still fits, and keeps the other batches in a {@code .damaged} file. After a power
 *           failure, elections distrust the directory's replicas.</td></tr>
 *   <tr><td>A write or sync of the journal fails, or the disk is full</td>
 *       <td>The waiting logs sync their segments.</td></tr>
 *   <tr><td>A log with entries can't be opened or synced</td>
 *       <td>The checkpoint waits a minute, and then saves the log's entries.</td></tr>
 * </table>
 */
package io.gofka.log.journal;
