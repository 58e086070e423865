/**
 * The blocking work of a shard, and its failures.
 *
 * <p>{@link ShardWork} runs the work on the threads of {@link ShardPools}. {@link ShardFailures}
 * decides what a failure means for its partition. {@link TransferThrottles} limits the rate of
 * replication, moves and uploads. {@link ShardAborts} loads aborted transactions for reads and
 * uploads. {@link SourceWalk} leads a repair from one source of copies to the next.
 */
package io.gofka.log.shard.work;
