/**
 * A log shard: some of the partitions of a broker, on one event loop.
 *
 * <p>{@link LogShardVerticle} owns the loop, the timers and the worker threads; {@link LogShard}
 * owns the partitions. Start with these two. {@link ShardAppends}, {@link ShardReads} and {@link
 * ShardQueries} serve requests; {@link ShardWork} runs the work that has to wait for the disk.
 * {@link ShardReadAhead} loads records before a lagging consumer asks for them. {@link LogMove}
 * moves a log to another directory, {@link LogCleanerVerticle} and {@link ShardCleaning} compact
 * logs. {@link ShardMirrors} serves mirrors. {@link OffsetSearch} finds offsets, and {@link
 * RecordDeletion} raises log start offsets. {@link ShardTier} is the only way to uploads and to
 * reads from the bucket.
 */
package io.gofka.log.shard;
