/**
 * How a shard serves reads.
 *
 * <p>{@link ShardReads} answers a read, or parks it until {@link ShardCommits} reports more
 * records. A {@link ReadPreparation} loads and verifies bytes on a worker, for consumers and for
 * followers. {@link ShardReadAhead} loads records before a lagging consumer asks for them.
 */
package io.gofka.log.shard.read;
