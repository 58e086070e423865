/**
 * The state that the parts of a shard share. These classes start no work.
 *
 * <p>{@link PartitionTable} finds a partition, and checks whether it may be read or written. A
 * {@link ShardPartition} has the log, this broker's role ({@link LedPartition} or {@link
 * FollowedPartition}), and everything that waits at the partition: appends before their write
 * ({@link AppendQueue}) and before their commit ({@link ParkedAppends}), reads ({@link
 * ActiveRead}), and disk tasks ({@link DiskTaskQueue}).
 */
package io.gofka.log.shard.table;
