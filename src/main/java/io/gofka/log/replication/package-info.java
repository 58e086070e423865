/**
 * How a log shard leads and follows partitions.
 *
 * <p>{@link ShardReplication} determines from the metadata which partitions this broker leads and
 * follows; start there. The rules are pure classes in {@link io.gofka.log.replica}; {@link
 * ShardLeading} and {@link ShardFollowing} carry them out. {@link ShardPush} sends a leader's
 * records to its followers, {@link FollowerAppends} writes them to a follower's log, {@link
 * LogTruncations} removes records that the leader doesn't have, and {@link ShardAdoptions} makes a
 * tiered log continue the bucket. {@link ShardWatermarks} stores the high watermarks for the next
 * start.
 */
package io.gofka.log.replication;
