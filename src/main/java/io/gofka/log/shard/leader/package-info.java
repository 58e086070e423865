/**
 * The leader's side of replication.
 *
 * <p>{@link ShardLeading} carries out the decisions of {@link io.gofka.log.replica.LeaderReplica},
 * and answers appends when they are committed. {@link ShardPush} sends records to followers, and
 * {@link IsrRequests} asks the controllers to change an ISR. The folder {@code replication} decides
 * which partitions this broker leads.
 */
package io.gofka.log.shard.leader;
