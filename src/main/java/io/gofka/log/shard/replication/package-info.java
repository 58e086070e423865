/**
 * This broker's role for each partition, and the follower's side of replication. The leader's side
 * is in {@link io.gofka.log.shard.leader}, and the rules are pure classes in {@link
 * io.gofka.log.replica}.
 *
 * <p>{@link ShardReplication} takes the roles from the image; start there. {@link ShardFollowing}
 * carries out a follower's decisions. {@link FollowerAppends} writes the leader's records, {@link
 * LogTruncations} removes records that the leader doesn't have, and {@link ShardAdoptions} makes a
 * tiered log continue the bucket.
 *
 * <p>{@link ShardWatermarks} and {@link ShardRunFiles} store what the next start has to know of the
 * replicas. {@link ShardReports} tells the active controller which replicas may lack committed
 * records.
 */
package io.gofka.log.shard.replication;
