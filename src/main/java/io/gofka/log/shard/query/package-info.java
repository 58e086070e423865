/**
 * Questions about a shard's logs.
 *
 * <p>{@link ShardQueries} reports sizes, epochs and producers, and finds offsets with an {@link
 * OffsetSearch}. {@link ShardMeasurement} and {@link ShardOpenTransactions} look at all partitions,
 * with a {@link PartitionWalk} that doesn't block the event loop.
 */
package io.gofka.log.shard.query;
