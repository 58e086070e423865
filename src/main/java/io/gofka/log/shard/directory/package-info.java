/**
 * The folders of a shard's partitions in the log directories.
 *
 * <p>{@link ShardDirectories} chooses the directory of a new log. {@link ShardFolders} reserves,
 * renames and deletes folders. {@link ShardMoves} moves logs between directories, each with a
 * {@link LogMove}.
 *
 * <p>{@link ShardSetAside} keeps records that may be the last copy, for {@link RemovedReplicas},
 * for damaged logs, and for truncations ({@link TailSaving}). {@link SetAsideExpiry} deletes these
 * records when they are no longer needed.
 */
package io.gofka.log.shard.directory;
