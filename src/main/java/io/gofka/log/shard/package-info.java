/**
 * A log shard: some of the partitions of a broker, on one event loop.
 *
 * <p>{@link LogShardVerticle} owns the loop, the timers and the worker threads. {@link LogShard}
 * creates the shard's parts, and gives each part the parts that it uses. Start with these two. A
 * folder imports only the folders above it in this list:
 *
 * <ul>
 *   <li>{@code table}: the partitions, and the requests that wait at them.
 *   <li>{@code work}: blocking work and its failures.
 *   <li>{@code tier}: uploads, and reads from the bucket.
 *   <li>{@code read}: reads of records.
 *   <li>{@code leader}: pushes to followers, commits, and the ISR.
 *   <li>{@code append}: appends, markers, mirrors, and deletion of records.
 *   <li>{@code cleaning}: compaction.
 *   <li>{@code opening}: damage that keeps a log from being opened.
 *   <li>{@code damage}: scrubs, and repairs of damaged records.
 *   <li>{@code directory}: folders, moves between log directories, and records that are set aside.
 *   <li>{@code replication}: roles, following, truncation, and reports of lost records.
 *   <li>{@code query}: offsets, sizes and metrics.
 * </ul>
 *
 * <p>The classes here use these folders to look after whole logs. {@link ShardOpening} opens logs,
 * {@link ShardNewFolders} prepares many new logs, and {@link ShardClosing} closes them. {@link
 * ShardTidying} and {@link ShardMemory} do the regular maintenance. After a disk failure, {@link
 * DirectoryAnnouncements} tells the node, and {@link ShardRetries} brings the partitions back.
 *
 * <h2>A stop with many logs</h2>
 *
 * <p>From 128 written logs for each shard and log directory on, a stop syncs the whole file system
 * with {@code /bin/sync -f}, and then each log's newest segment. That needs Linux with ext4 or XFS.
 * Elsewhere, or if the program is missing, fails or is slow, each file and folder is synced
 * separately. From Linux 5.8 on, a log skips the sync of its segment if another replica has all its
 * records.
 *
 * <p>In such a stop, a log with at most 32 KiB behind its recovery point stores only its end
 * offset, and the next start scans these bytes. For their producers, {@code
 * producer.id.expiration.ms} begins anew, and an open transaction shows the restart as its start
 * time, as after a crash.
 *
 * <h2>Slow and full disks</h2>
 *
 * <p>While a disk is slow, worker threads write instead of the event loops. A write that blocks
 * without warning delays the connections of one event loop, but neither controllers nor group
 * coordinators. A move between directories that copies more slowly than records arrive lets other
 * moves go first.
 *
 * <p>The reserve of a disk is 16 MB, or a 32nd of a small disk. On a full disk, deletions skip
 * {@code file.delete.delay.ms}. They need the reserve, because a segment is deleted only after the
 * state of its producers is saved.
 */
package io.gofka.log.shard;
